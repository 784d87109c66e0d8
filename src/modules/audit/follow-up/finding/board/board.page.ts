// The words for a finding's progress, age and deadline.
import type {Translate} from '#core'
import type {ListColumn} from '#services/lists'
import {daysBetween} from '#thai'
import type {Agency} from '../../../agencies.ts'
import {calculateFindingBalance} from '../balance.ts'
import {findingStateBadge} from '../finding.ts'
import {
  awaitsCorrectiveAction,
  awaitsVerification,
  type FindingCompletionDates,
  isFindingInFollowUp,
} from '../follow-up/follow-up.ts'
import {buildExternalReplyBadge} from '../others/others.ts'
import {severityBadge} from '../severity.ts'
import {describeTortCaseStatus, type FindingReplyAndTortLookup, formatBoardFindingAmounts} from './board.obligations.ts'
import type {FindingsBoardRow} from './board.store.ts'
import type {BoardFilter} from './board.ts'

type ProgressFields = Pick<FindingsBoardRow, 'state' | 'doneReportedOn' | 'verifiedOn'>

/** The message keys of the values of `getFindingProgress`, from issue to closure. */
const findingProgressLabels: Record<string, string> = {
  issued: 'finding.state.issued',
  responded: 'finding.state.responded',
  'in-progress': 'finding.state.in-progress',
  done: 'followUp.state.done',
  verified: 'followUp.state.verified',
  closed: 'finding.state.closed',
}

/** Returns a finding's state, or what it waits for. */
function getFindingProgress(row: ProgressFields): string {
  if (isFindingInFollowUp(row) && row.verifiedOn !== null) return 'verified'
  return awaitsVerification(row) ? 'done' : row.state
}

export function findingProgressBadge(row: ProgressFields, t: Translate) {
  const progress = getFindingProgress(row)
  if (progress === 'verified') return {tone: 'good' as const, label: t('followUp.state.verified')}
  if (progress === 'done') return {tone: 'attention' as const, label: t('followUp.state.done')}
  return findingStateBadge(row, t)
}

export const progressColumn = <Row extends ProgressFields>(t: Translate): ListColumn<Row> => ({
  name: 'state',
  label: t('followUp.column.state'),
  value: getFindingProgress,
  valueLabel(progress) {
    if (progress === 'draft' || progress === 'withdrawn') return t(`finding.state.${progress}`)
    return Object.hasOwn(findingProgressLabels, progress) ? t(findingProgressLabels[progress] ?? '') : progress
  },
  order: Object.keys(findingProgressLabels),
  tone: (row) => findingProgressBadge(row, t).tone,
})

export const describeFindingAge = ({issuedOn, closedOn}: FindingsBoardRow, today: string, t: Translate) =>
  issuedOn && t(closedOn ? 'followUp.closedAfter' : 'followUp.age', {days: daysBetween(issuedOn, closedOn ?? today)})

/** Describes how many days remain until an open finding is due, or how many days it is overdue. */
export function describeFindingDeadline(
  {dueOn, ...row}: FindingCompletionDates & Pick<FindingsBoardRow, 'state' | 'dueOn'>,
  today: string,
  t: Translate,
) {
  if (dueOn === null || !awaitsCorrectiveAction(row)) return {late: false, words: null}
  const left = daysBetween(today, dueOn)
  return {late: left < 0, words: t(left < 0 ? 'auditee.daysLate' : 'auditee.daysLeft', {days: Math.abs(left)})}
}

/** Describes a finding in words, for the API, which promises each of these fields. */
export function buildFindingListItem(
  row: FindingsBoardRow,
  {
    agencies,
    severities,
    owed,
  }: {agencies: ReadonlyMap<string, Agency>; severities: readonly string[]; owed: FindingReplyAndTortLookup},
  today: string,
  t: Translate,
) {
  const due = describeFindingDeadline(row, today, t)
  const {reply, tort} = owed(row.id)
  const {outstanding} = calculateFindingBalance({...row, recovered: tort?.recovered ?? null})
  return {
    from: row.engagementTitle ?? t(`followUp.source.${row.source}`),
    reply: buildExternalReplyBadge(row, reply, today, t),
    money: formatBoardFindingAmounts(row, tort, t),
    owed: outstanding ? t('others.board.outstanding', {amount: outstanding}) : null,
    tort: tort ? describeTortCaseStatus(tort, today, t) : null,
    agency: agencies.get(row.agencyId)?.name ?? '',
    severity: severityBadge(row, severities),
    age: describeFindingAge(row, today, t),
    left: due.words,
    late: due.late,
    percent: row.percent === null ? null : t('followUp.percentDone', {percent: row.percent}),
    extension: row.extensionAskedOn === null ? null : t('followUp.what.extension'),
    badge: findingProgressBadge(row, t),
  }
}

export const formatStateFilter = (state: NonNullable<BoardFilter['state']>, t: Translate) =>
  t(state === 'all' ? 'followUp.board.anyState' : `finding.state.${state}`)
