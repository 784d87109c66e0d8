// Derives a referral's state and dates from its entries, either one entry at a time or by replaying all entries after a
// correction.
import type {Day} from '#thai'
import type {ReferralDeadlines} from './clock.ts'
import {isReferralEntryTypeName} from './entry.ts'
import type {ReferralEntryTable, ReferralEntryTypeName, ReferralTable} from './tables.ts'

/**
 * A referral's progress so far. These columns determine how the referral changes when the next event, such as an
 * agency's report or a reminder, is recorded.
 */
export type ReferralProgress = Pick<
  ReferralTable,
  'state' | 'receivedOn' | 'countsFrom' | 'reportedOn' | 'lastNewsOn' | 'reminders'
>
export type ReferralProgressEntry = Pick<ReferralEntryTable, 'id' | 'kind' | 'onDay' | 'dueOn' | 'onPaper'>

type EntryDays = {onDay: Day; dueOn: Day | null; onPaper: boolean}

/**
 * Derives the date on which an agency received a referral, and the resulting due date, from the agency's first response
 * of any kind. An agency cannot extend its deadline by confirming receipt late. Only the centre can record a later
 * receipt date, from a document that proves the date.
 */
function deriveReceiptChanges(
  name: ReferralEntryTypeName,
  link: ReferralProgress,
  {onDay, onPaper}: EntryDays,
  clock: ReferralDeadlines,
): Partial<ReferralTable> {
  if (link.receivedOn !== null) return {}
  const deemedOn = link.countsFrom ?? onDay
  const countsFrom = (name === 'receipt' && onPaper) || onDay < deemedOn ? onDay : deemedOn
  return {receivedOn: name === 'receipt' ? onDay : countsFrom, countsFrom, dueOn: clock.dueAfter(countsFrom)}
}

/**
 * Whether a reminder that staff sent by hand fulfils the next required reminder. It does not if it predates the
 * agency's last update, or if a reminder was already sent in the same reminder interval.
 */
function countsAsNextReminder(
  {lastNewsOn, reminders}: ReferralProgress,
  onDay: Day,
  clock: ReferralDeadlines,
): boolean {
  if (lastNewsOn === null) return true
  const answeredUntil = reminders > 0 ? clock.nextReminder(lastNewsOn, reminders - 1) : null
  return answeredUntil === null ? onDay >= lastNewsOn : onDay > answeredUntil
}

export function deriveReferralChanges(
  name: ReferralEntryTypeName,
  link: ReferralProgress,
  days: EntryDays,
  clock: ReferralDeadlines,
): Partial<ReferralTable> {
  const {onDay, dueOn} = days
  // A backdated entry from before the last update does not reset the reminder count.
  const isNewer = onDay > (link.lastNewsOn ?? '')
  const replyChanges = {
    ...deriveReceiptChanges(name, link, days, clock),
    ...(isNewer && {lastNewsOn: onDay, reminders: 0}),
  }
  const reportedOn = link.reportedOn ?? onDay
  const all: Record<ReferralEntryTypeName, Partial<ReferralTable>> = {
    receipt: link.reminders === 0 ? replyChanges : deriveReceiptChanges(name, link, days, clock),
    progress: replyChanges,
    answer: {...replyChanges, state: 'answered', reportedOn},
    'not-ours': {...replyChanges, state: 'not-ours', reportedOn},
    accepted: {state: 'checked'},
    more: {state: 'sent', dueOn, lastNewsOn: onDay, reminders: 0},
    reminded: countsAsNextReminder(link, onDay, clock) ? {reminders: link.reminders + 1} : {},
    ended: {state: 'ended'},
    disclosed: {informant: 'needed'},
    revealed: {},
  }
  return all[name]
}

/** Returns the state and dates of a referral whose letter has just been sent. */
export function buildSentReferralColumns(sentOn: Day, clock: ReferralDeadlines) {
  const countsFrom = clock.deemedOn(sentOn)
  return {state: 'sent', sentOn, lastNewsOn: sentOn, countsFrom, dueOn: clock.dueAfter(countsFrom)} as const
}

/**
 * Calculates how one entry in a referral's log changes the referral's columns. For example, a reminder entry adds one
 * to `reminders`.
 */
export function replayReferralEntry(
  link: ReferralProgress,
  {kind, onDay, dueOn, onPaper}: ReferralProgressEntry,
  clock: ReferralDeadlines,
): Partial<ReferralTable> {
  if (kind === 'reminder') return {reminders: link.reminders + 1}
  if (kind === 'dissolved') return {state: 'not-ours', lastNewsOn: onDay}
  if (!isReferralEntryTypeName(kind)) return kind === 'moved' ? {} : {state: 'ended'}
  return deriveReferralChanges(kind, link, {onDay, dueOn, onPaper: onPaper === 1}, clock)
}

/**
 * Calculates a referral's state and dates by replaying its entries, oldest first. An entry that accepts an answer or
 * asks for more is skipped if that answer no longer exists. The skipped entries are returned as `lapsed`.
 */
export function deriveReferralProgress(
  start: ReferralTable,
  entries: readonly ReferralEntryTable[],
  clock: ReferralDeadlines,
) {
  const link: ReferralTable = {...start, receivedOn: null, reportedOn: null, reminders: 0}
  const lapsed: ReferralEntryTable[] = []
  for (const entry of entries) {
    if ((entry.kind === 'accepted' || entry.kind === 'more') && link.state === 'sent') lapsed.push(entry)
    else Object.assign(link, replayReferralEntry(link, entry, clock))
  }
  const {state, receivedOn, countsFrom, dueOn, reportedOn, lastNewsOn, reminders} = link
  return {course: {state, receivedOn, countsFrom, dueOn, reportedOn, lastNewsOn, reminders}, lapsed}
}
