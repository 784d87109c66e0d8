// Findings made by other bodies, such as the State Audit Office. They are followed up together with the audit unit's
// own findings.
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {type Day, daysBetween} from '#thai'
import {buildFieldError} from '#web/fields'
import {findingsPath} from '../finding.ts'
import {earliestKnownDate} from '../follow-up/follow-up.ts'
import type {ExternalAuditorReplyTable, FindingTable} from '../tables.ts'

export const externalFindingsPath = `${findingsPath}/others`

/** The subject name under which the attachments of a reply to another body are stored. */
export const externalReplyFileSubject = 'SourceReply'

/** The external bodies that audit or inspect a province. Their labels are the messages `followUp.source.<source>`. */
export const externalFindingSources = [
  'state-audit-office',
  'auditor-general',
  'comptroller-general',
  'ministry',
  'anti-corruption',
  'public-anti-corruption',
  'inspector',
  'other',
] as const

/** Whether the finding is the Auditor General's demand for compensation or discipline, which has its own deadlines. */
export const isAuditorGeneralDemand = ({source}: Pick<FindingTable, 'source'>): boolean => source === 'auditor-general'

/** Reports to the Auditor General end when the demand is closed. Any other body is still owed its reply. */
export const areExternalRepliesOver = (row: Pick<FindingTable, 'source' | 'state'>): boolean =>
  isAuditorGeneralDemand(row) && row.state === 'closed'

type ReplyColumns = Pick<FindingTable, 'source' | 'state' | 'replyDueOn'>

/** Returns the due date of the reply that is owed to the reporting body, or null if none is owed. */
export const externalReplyDueOn = (row: ReplyColumns): Day | null =>
  areExternalRepliesOver(row) ? null : row.replyDueOn

/** The SQL condition that `externalReplyDueOn` returns a date. */
export const externalReplyOwedSql =
  "finding.reply_due_on > '' and (finding.state <> 'closed' or finding.source <> 'auditor-general')"

/**
 * Returns the due date of the agency's response. A finding of another body has no such date of its own. The response is
 * then due with the reply that is owed to that body, which depends on it, and at the latest with the corrective action.
 */
export const agencyResponseDueOn = (row: ReplyColumns & {responseDueOn: Day | null; dueOn: Day | null}): Day | null =>
  row.responseDueOn ?? earliestKnownDate(externalReplyDueOn(row), row.dueOn)

/** `agencyResponseDueOn` in SQL, for sorting. */
export const agencyResponseDueOnSql = `coalesce(finding.answer_due_on, engagement.response_due_on,
  case when ${externalReplyOwedSql} and (finding.due_on is null or finding.reply_due_on < finding.due_on)
  then finding.reply_due_on else finding.due_on end)`

type ReplyDays = {sentOn?: Day; nextDueOn?: Day | null}

export const validateNextReplyDate = ({sentOn, nextDueOn}: ReplyDays): Problem[] =>
  sentOn && nextDueOn && nextDueOn <= sentOn ? [buildFieldError('nextDueOn', 'others.problem.nextEarlier')] : []

export const findLastReplyToExternalAuditor = (all: readonly ExternalAuditorReplyTable[]) =>
  all.findLast(({withdrawnReason}) => withdrawnReason === null)

/**
 * Builds a badge with the due date of the reply owed to the reporting body, or else the date of the last reply. Returns
 * null if no reply is owed and none was sent.
 */
export function buildExternalReplyBadge(
  row: ReplyColumns,
  last: ExternalAuditorReplyTable | undefined,
  today: Day,
  t: Translate,
) {
  const day = externalReplyDueOn(row)
  if (day === null) return last ? {tone: 'good', label: t('others.replied', {day: last.sentOn}), late: false} : null
  return day < today
    ? {tone: 'attention', label: t('others.replyLate', {day, days: daysBetween(day, today)}), late: true}
    : {tone: 'info', label: t('others.replyDue', {day}), late: false}
}
