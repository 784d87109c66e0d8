import {can} from '#core'
import type {Responsibility, ResponsibilityKind} from '#services/handover'
import {decisionPath} from './decision.ts'
import {listUnresolvedRequestsByAuthor} from './inbox.store.ts'
import {isSecretRequest} from './secret-request.ts'

/**
 * Lists a departing official's unresolved approval requests for the handover. A request belongs to the office and so
 * passes with the role; a confidential request passes with its case and is not listed. The submitter stays on record,
 * because they must never sign the request.
 */
const request: ResponsibilityKind = {
  label: 'decision.handover',
  columns: ['decision.proposed_by', 'decision_step.proposed_by'],
  mayLapse: true,
  async of(db, {accountId}, _day, t, {modules}) {
    const found: Responsibility[] = []
    for (const row of accountId ? await listUnresolvedRequestsByAuthor(db, accountId) : []) {
      const isDiscreet = modules.some(({discreet, approvalKinds = {}}) => discreet && row.matter in approvalKinds)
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

export const responsibilities = {'approval-request': request}
