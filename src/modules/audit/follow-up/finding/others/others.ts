// Findings of other bodies, registered to be followed up on the same board.
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {type Day, daysBetween} from '#thai'
import {problemAt} from '#web/fields'
import {findingsPath} from '../finding.ts'
import type {FindingTable, SourceReplyTable} from '../tables.ts'

export const othersPath = `${findingsPath}/others`

/** The files of a reply. */
export const replyFiles = 'SourceReply'

/** Who audits or inspects a province besides its own auditors. Words `followUp.source.<source>`. */
export const otherSources = [
  'state-audit-office',
  'auditor-general',
  'comptroller-general',
  'ministry',
  'anti-corruption',
  'public-anti-corruption',
  'inspector',
  'other',
] as const

/** The Auditor General's demand for compensation or discipline has time limits of its own. */
export const isDemand = ({source}: Pick<FindingTable, 'source'>): boolean => source === 'auditor-general'

type ReplyDays = {sentOn?: Day; nextDueOn?: Day | null}

export function replyProblems({sentOn, nextDueOn}: ReplyDays, {issuedOn}: FindingTable, today: Day): Problem[] {
  if (sentOn === undefined) return []
  return [
    ...(sentOn > today ? [problemAt('sentOn', 'audit.problem.notYet')] : []),
    ...(issuedOn !== null && sentOn < issuedOn ? [problemAt('sentOn', 'others.problem.beforeLetter')] : []),
    ...(nextDueOn && nextDueOn <= sentOn ? [problemAt('nextDueOn', 'others.problem.nextEarlier')] : []),
  ]
}

export const lastReply = (all: readonly SourceReplyTable[]) =>
  all.findLast(({withdrawnReason}) => withdrawnReason === null)

/** The reply that is owed, or else the last one that was sent, as a badge. Null if there is neither. */
export function replyStanding(
  {replyDueOn: day}: Pick<FindingTable, 'replyDueOn'>,
  last: SourceReplyTable | undefined,
  today: Day,
  t: Translate,
) {
  if (day === null) return last ? {tone: 'good', label: t('others.replied', {day: last.sentOn}), late: false} : null
  return day < today
    ? {tone: 'attention', label: t('others.replyLate', {day, days: daysBetween(day, today)}), late: true}
    : {tone: 'info', label: t('others.replyDue', {day}), late: false}
}
