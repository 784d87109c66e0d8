// A finding's obligations besides the corrective action: a reply to the body that reported it, repayment, and the next
// step of its tort case.

import type {Ability, Reader, Translate} from '#core'
import type {Day} from '#thai'
import {listTortSummaries, type TortSummary} from '../../tort/tort.store.ts'
import {calculateFindingBalance} from '../balance.ts'
import {listRepliesToExternalAuditor} from '../others/others.store.ts'
import {findLastReplyToExternalAuditor} from '../others/others.ts'
import type {ExternalAuditorReplyTable} from '../tables.ts'
import type {FindingsBoardRow} from './board.store.ts'

export type FindingReplyAndTortLookup = (findingId: string) => {
  reply: ExternalAuditorReplyTable | undefined
  tort: TortSummary | undefined
}

export async function loadFindingReplyAndTortLookup(
  db: Reader,
  ability: Ability,
  rows: readonly FindingsBoardRow[],
  today: Day,
): Promise<FindingReplyAndTortLookup> {
  const ids = (holds: (row: FindingsBoardRow) => boolean) => rows.filter(holds).map(({id}) => id)
  const replies = await listRepliesToExternalAuditor(
    db,
    ids(({engagementId}) => engagementId === null),
  )
  const torts = await listTortSummaries(
    db,
    ability,
    // Look up tort cases for all findings, not only those with a damage amount. An amendment can remove the amount
    // while the case continues.
    ids(() => true),
    today,
  )
  const byFinding = Map.groupBy(replies, ({findingId}) => findingId)
  const tortOf = new Map(torts.map((tort) => [tort.id, tort]))
  return (id) => ({reply: findLastReplyToExternalAuditor(byFinding.get(id) ?? []), tort: tortOf.get(id)})
}

/**
 * Formats a finding's amounts for the board. The repaid amount combines what the agency returned and what was paid in
 * the tort case.
 */
export function formatBoardFindingAmounts(
  {damage, toReturn, returned}: FindingsBoardRow,
  tort: TortSummary | undefined,
  t: Translate,
): string | null {
  const recovered = tort?.recovered ?? 0
  const {returned: back, outstanding} = calculateFindingBalance({toReturn, returned, recovered})
  const sums = {damage, toReturn, [recovered > 0 ? 'recovered' : 'returned']: back, outstanding: back && outstanding}
  const labels = Object.entries(sums).flatMap(([part, amount]) =>
    amount ? [t(`others.board.${part}`, {amount, recovered})] : [],
  )
  return labels.join(' · ') || null
}

/**
 * Returns a tort case's outstanding amount, or null until the amount has been assessed. Before that it is only the
 * reported damage, which may have been repaid another way.
 */
export const getAssessedTortDebt = ({basis, outstanding}: TortSummary): number | null =>
  basis === null || basis === 'reported' ? null : outstanding

export function describeTortCaseStatus(tort: TortSummary, today: Day, t: Translate) {
  const {next, due, amount, outstanding} = tort
  const what = t(next === null ? 'tort.state.closed' : `tort.next.${next}`)
  const late = due !== null && due.on < today
  return {
    words: due ? t(`tort.board.${late ? 'late' : 'due'}`, {what, day: due.on}) : t('tort.board.plain', {what}),
    money: getAssessedTortDebt(tort) ? t('tort.board.money', {amount, outstanding}) : null,
    late,
  }
}
