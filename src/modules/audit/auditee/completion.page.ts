// What the page of a finding says about a completion that the head of the agency has yet to confirm, or has returned.
import {can} from '#core'
import type {PageReader} from '#web'
import {confirmButton} from '#web'
import type {FindingRow} from '../finding/follow-up/follow-up.store.ts'
import {isFollowedUp} from '../finding/follow-up/follow-up.ts'
import type {FollowUpKind, FollowUpTable} from '../finding/tables.ts'
import {agencyFindingPath} from './notice.ts'

type CompletionPageData = {finding: FindingRow; followUps: readonly FollowUpTable[]; headed: boolean}

/** Any of these steps settles what was returned before. */
const settling = new Set<FollowUpKind>(['progress', 'done-returned', 'verified', 'not-verified', 'reopened'])

export function completionOf({finding, followUps, headed}: CompletionPageData, {ability, t}: PageReader) {
  const waits = isFollowedUp(finding) && finding.doneAwaitsHeadOn !== null
  const confirms = waits && can(ability, 'confirm', 'Finding', finding)
  const path = `${agencyFindingPath(finding.id)}/completion`
  const last = followUps.findLast(({kind}) => settling.has(kind))
  return {
    confirmation: confirms
      ? confirmButton(
          {
            action: path,
            label: t('auditee.completion.confirm'),
            what: t('auditee.completion.confirmWhat'),
            version: finding.version,
          },
          t,
        )
      : null,
    giveBack: confirms ? `${path}/return` : null,
    awaitsHead: waits && !confirms ? t(headed ? 'auditee.completion.awaitsHead' : 'auditee.completion.noHead') : null,
    returned:
      last?.kind === 'done-returned' && isFollowedUp(finding)
        ? {title: t('auditee.completion.returnedBy', {name: last.recordedByName}), words: last.words}
        : null,
  }
}
