// What comes next in a round, for its page and for the auditors' tasks.

import type {Translate} from '#core'
import {addDays, type Day} from '#thai'
import {withQuery} from '#web'
import {findingsPath} from '../finding/finding.ts'
import type {RoundProgress, RoundRow} from './round.store.ts'
import {firstDayOfQuarter} from './round.ts'

export type RoundStep = 'send' | 'remind' | 'wait' | 'report' | 'empty' | 'ended'

/** An agency that has let a reminder's due date pass does not hold up the report, which says that it has not replied. */
export function findRoundStep({endedBy, unsent, rows}: RoundProgress): RoundStep {
  if (endedBy) return 'ended'
  if (unsent.length > 0) return 'send'
  if (rows.length === 0) return 'empty'
  if (rows.some(needsReminder)) return 'remind'
  return rows.some(({awaited, isOverdue}) => awaited.length > 0 && !isOverdue) ? 'wait' : 'report'
}

export const needsReminder = ({isOverdue, sentReminders}: RoundRow): boolean => isOverdue && sentReminders.length === 0

/**
 * Builds the address of a round's report. It runs until today, so that it has the replies that came after the quarter's
 * end, and it starts after the last signed report that closed before the round's letters.
 */
export function buildRoundReportPath(round: RoundProgress, today: Day): string {
  const firstSentOn = round.letters.flatMap(({sentOn}) => sentOn ?? []).sort()[0] ?? today
  const closings = round.reports.flatMap(({closingOn}) => (closingOn && closingOn < firstSentOn ? closingOn : []))
  const lastClosing = closings.sort().at(-1)
  const from = lastClosing ? addDays(lastClosing, 1) : [firstDayOfQuarter(round), firstSentOn].sort()[0]
  return withQuery(`${findingsPath}/report`, {from, to: round.endedBy?.closingOn ?? today})
}

/** Says whether and when an agency replied. */
export function describeReply({first, reply, dueOn}: RoundRow, t: Translate): string {
  if (!reply) return t('followUpRound.reply.unsent')
  if (first.findings.length === 0) return t('followUpRound.reply.destroyed')
  const {state, repliedOn, answeredCount: count, askedCount: total} = reply
  const text = t(`followUpRound.reply.${state}`, {day: repliedOn ?? '', count, total})
  if (!repliedOn || repliedOn <= first.dueOn) return text
  return t(repliedOn > dueOn ? 'followUpRound.reply.late' : 'followUpRound.reply.afterFirstDue', {text})
}

export function buildReplyBadge(row: RoundRow, t: Translate) {
  const tone = row.isOverdue ? 'attention' : row.awaited.length > 0 ? 'info' : row.reply?.repliedOn ? 'good' : 'neutral'
  return {tone, label: describeReply(row, t)}
}
