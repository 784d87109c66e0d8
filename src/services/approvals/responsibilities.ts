import {can} from '#core'
import type {Responsibility, ResponsibilityKind} from '#services/handover'
import {decisionPath, listDiscreetMatters} from './decision.ts'
import {listUnresolvedRequestsByAuthor} from './inbox.store.ts'
import {isSecretRequest} from './secret-request.ts'

/**
 * Lists a departing official's unfinished approval requests for the handover. They need no reassignment, because
 * whoever takes over the role can handle them. Confidential requests are not listed, since they are handed over with
 * their case. The original submitter stays recorded, so that this person can never approve the request.
 */
const request: ResponsibilityKind = {
  label: 'decision.handover',
  columns: ['decision.proposed_by', 'decision_step.proposed_by'],
  mayLapse: true,
  async of(db, {accountId}, _day, t, {modules}) {
    const found: Responsibility[] = []
    for (const row of accountId ? await listUnresolvedRequestsByAuthor(db, accountId) : []) {
      const isDiscreet = listDiscreetMatters(modules).includes(row.matter)
      if (isDiscreet || (await isSecretRequest({db, modules}, row))) continue
      found.push({
        id: row.id,
        label: `${row.title} · ${t(`decision.state.${row.state}`)}`,
        href: decisionPath(row.id),
        mayRead: (ability) => can(ability, 'read', 'Decision', row),
        mayPass: (ability) => can(ability, 'recall', 'Decision', row),
      })
    }
    return found
  },
}

export const approvalResponsibilities = {'approval-request': request}
