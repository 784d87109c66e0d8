// Derives a referral's state and dates from its entries, either one entry at a time or by replaying all entries after a
// correction.
import type {Day} from '#thai'
import type {LinkClock} from './clock.ts'
import {isAct} from './entry.ts'
import type {ActName, EntryTable, LinkTable} from './tables.ts'

/** The referral columns that determine the effect of the next entry. */
export type Course = Pick<LinkTable, 'state' | 'receivedOn' | 'countsFrom' | 'reportedOn' | 'lastNewsOn' | 'reminders'>
export type CourseEntry = Pick<EntryTable, 'id' | 'kind' | 'onDay' | 'dueOn' | 'onPaper'>

type EntryDays = {onDay: Day; dueOn: Day | null; onPaper: boolean}

/**
 * Derives the receipt date and due date from the agency's first entry, since any reply proves receipt. Confirming late
 * does not extend the deadline: only the centre can record a later receipt, from a document that proves it.
 */
function receiptOf(name: ActName, link: Course, {onDay, onPaper}: EntryDays, clock: LinkClock): Partial<LinkTable> {
  if (link.receivedOn !== null) return {}
  const deemedOn = link.countsFrom ?? onDay
  const countsFrom = (name === 'receipt' && onPaper) || onDay < deemedOn ? onDay : deemedOn
  return {receivedOn: name === 'receipt' ? onDay : countsFrom, countsFrom, dueOn: clock.dueAfter(countsFrom)}
}

/**
 * Whether a manual reminder counts as the next required reminder. It does not count if it predates the agency's last
 * update, or falls in a round that already has a reminder.
 */
function answersNewRound({lastNewsOn, reminders}: Course, onDay: Day, clock: LinkClock): boolean {
  if (lastNewsOn === null) return true
  const answeredUntil = reminders > 0 ? clock.nextReminder(lastNewsOn, reminders - 1) : null
  return answeredUntil === null ? onDay >= lastNewsOn : onDay > answeredUntil
}

export function changesOf(name: ActName, link: Course, days: EntryDays, clock: LinkClock): Partial<LinkTable> {
  const {onDay, dueOn} = days
  // A backdated entry from before the last update does not reset the reminder count.
  const news = onDay > (link.lastNewsOn ?? '')
  const heard = {...receiptOf(name, link, days, clock), ...(news && {lastNewsOn: onDay, reminders: 0})}
  const reportedOn = link.reportedOn ?? onDay
  const all: Record<ActName, Partial<LinkTable>> = {
    receipt: link.reminders === 0 ? heard : receiptOf(name, link, days, clock),
    progress: heard,
    answer: {...heard, state: 'answered', reportedOn},
    'not-ours': {...heard, state: 'not-ours', reportedOn},
    accepted: {state: 'checked'},
    more: {state: 'sent', dueOn, lastNewsOn: onDay, reminders: 0},
    reminded: answersNewRound(link, onDay, clock) ? {reminders: link.reminders + 1} : {},
    ended: {state: 'ended'},
    disclosed: {informant: 'needed'},
    revealed: {},
  }
  return all[name]
}

/** Returns the state and dates of a referral whose letter has just been sent. */
export function asSent(sentOn: Day, clock: LinkClock) {
  const countsFrom = clock.deemedOn(sentOn)
  return {state: 'sent', sentOn, lastNewsOn: sentOn, countsFrom, dueOn: clock.dueAfter(countsFrom)} as const
}

/** Returns the changes that a stored entry makes to its referral. */
export function replayEntry(
  link: Course,
  {kind, onDay, dueOn, onPaper}: CourseEntry,
  clock: LinkClock,
): Partial<LinkTable> {
  if (kind === 'reminder') return {reminders: link.reminders + 1}
  if (kind === 'dissolved') return {state: 'not-ours', lastNewsOn: onDay}
  if (!isAct(kind)) return kind === 'moved' ? {} : {state: 'ended'}
  return changesOf(kind, link, {onDay, dueOn, onPaper: onPaper === 1}, clock)
}

/**
 * Replays a referral's entries, oldest first, to derive its state and dates. `lapsed` lists the centre's reviews of an
 * answer that no longer exists.
 */
export function courseOf(start: LinkTable, entries: readonly EntryTable[], clock: LinkClock) {
  const link: LinkTable = {...start, receivedOn: null, reportedOn: null, reminders: 0}
  const lapsed: EntryTable[] = []
  for (const entry of entries) {
    if ((entry.kind === 'accepted' || entry.kind === 'more') && link.state === 'sent') lapsed.push(entry)
    else Object.assign(link, replayEntry(link, entry, clock))
  }
  const {state, receivedOn, countsFrom, dueOn, reportedOn, lastNewsOn, reminders} = link
  return {course: {state, receivedOn, countsFrom, dueOn, reportedOn, lastNewsOn, reminders}, lapsed}
}
