// The occurrences of a duty that returns at an interval, such as a follow-up at least every 60 days.
import {translator} from '#core'
import type {Occurrence} from '#core/rules'
import {addDays, type Day, daysBetween} from '#thai'

export type IntervalAct = {
  day: Day
  /** The id of the act's row, for the link that corrects the act. */
  id?: string
  /** The interval that the person chose to answer, as the date from which that interval counted at the time. */
  roundCountsFrom?: Day | null
}

export type IntervalDuty = {
  /** The date from which the first interval counts. */
  startsOn: Day
  /** The acts by which the duty was done, in any order. */
  acts: readonly IntervalAct[]
  /** The date on which the duty ended, such as the closure of a finding. */
  endedOn: Day | null
  today: Day
  /**
   * The date on which the office's records begin. An interval that ended earlier with no recorded act may have been
   * fulfilled on paper.
   */
  recordsBeginOn: Day | null
  /** The last day of an interval, from the rule's own `dueOn`. */
  deadlineAfter(countsFrom: Day): Day | null
}

/** `act` is the act that answers the interval, or null while the interval is unanswered. */
type Interval = {countsFrom: Day; act: IntervalAct | null}

export type IntervalOccurrence = Occurrence & Interval

/**
 * The maximum number of missed intervals in one gap between acts. A very short interval or a mistyped year would
 * otherwise produce a flood of results.
 */
const maxSkipped = 100

/**
 * Lists the occurrences up to today. Every whole interval without an act is one overdue occurrence. An act answers the
 * occurrence that it names, or else the oldest overdue one, or else the running one. The next interval counts from the
 * act. One skipped interval therefore makes one act late, and does not make all later acts late.
 */
export function intervalOccurrences(duty: IntervalDuty): IntervalOccurrence[] {
  const {startsOn, endedOn, today} = duty
  const hasEnded = endedOn !== null && endedOn <= today
  const lastDay = hasEnded ? endedOn : today
  if (startsOn > lastDay) return []
  const intervals: Interval[] = []
  let countsFrom = startsOn
  // Among the acts of one day, a timely act goes first, because a late act would restart the interval that it names.
  const acts = duty.acts
    .filter(({day}) => startsOn <= day && day <= lastDay)
    .sort(
      (a, b) => a.day.localeCompare(b.day) || Number(meetsNamedDeadline(duty, b)) - Number(meetsNamedDeadline(duty, a)),
    )
  for (const act of acts) {
    const {skipped, running} = intervalsUntil(duty, countsFrom, act.day)
    intervals.push(...skipped)
    const overdue = findAnsweredOverdue(duty, intervals, act)
    if (overdue) overdue.act = act
    else if (running.countsFrom <= act.day) intervals.push({...running, act})
    countsFrom = act.day
  }
  const {skipped, running} = intervalsUntil(duty, countsFrom, lastDay)
  const occurrences = [...intervals, ...skipped, ...(hasEnded ? [] : [running])].map((interval, index) => ({
    ...numberedOccurrence(index + 1),
    ...withFacts(interval),
    hasLapsed: hasEnded,
  }))
  // The gap before the records begin is reported as undecided, until the records show an act or a breach.
  const isUnknown = !hasEnded && skipped.length === 0 && running.countsFrom !== countsFrom
  return isUnknown ? [{key: '0', name: '', ...withFacts({countsFrom, act: null})}, ...occurrences] : occurrences
}

const withFacts = ({countsFrom, act}: Interval) => ({countsFrom, act, facts: {countsFrom, doneOn: act?.day ?? null}})

/** Whether the act names an interval whose deadline had not passed on the act's date. */
function meetsNamedDeadline({deadlineAfter}: IntervalDuty, {day, roundCountsFrom}: IntervalAct): boolean {
  if (!roundCountsFrom) return false
  return day <= roundCountsFrom || day <= (deadlineAfter(roundCountsFrom) ?? roundCountsFrom)
}

/**
 * Finds the overdue interval that an act answers. Returns undefined if the act answers the running interval.
 * An earlier act that is entered afterwards can shift the named interval. A timely act then still answers the running
 * interval, and a late act answers the open interval that begins nearest to the named date.
 */
function findAnsweredOverdue(duty: IntervalDuty, intervals: readonly Interval[], act: IntervalAct) {
  const open = intervals.filter((interval) => interval.act === null)
  const {roundCountsFrom} = act
  if (!roundCountsFrom) return open[0]
  if (meetsNamedDeadline(duty, act)) return undefined
  const distance = ({countsFrom}: Interval) => Math.abs(daysBetween(countsFrom, roundCountsFrom))
  return open.sort((a, b) => distance(a) - distance(b))[0]
}

/** The intervals that have passed without an act since `from`, and the interval that runs on `day`. */
function intervalsUntil({deadlineAfter, recordsBeginOn}: IntervalDuty, from: Day, day: Day) {
  const skipped: Interval[] = []
  let countsFrom = from
  while (skipped.length < maxSkipped) {
    const dueOn = deadlineAfter(countsFrom)
    if (dueOn === null || dueOn >= day || dueOn <= countsFrom) break
    if (recordsBeginOn !== null && dueOn < recordsBeginOn) countsFrom = addDays(recordsBeginOn, -1)
    else {
      skipped.push({countsFrom, act: null})
      countsFrom = dueOn
    }
  }
  return {skipped, running: {countsFrom, act: null}}
}

/** The key and the name of an occurrence that is known by its place in a sequence. */
export const numberedOccurrence = (number: number): Pick<Occurrence, 'key' | 'name'> => ({
  key: String(number),
  name: translator('th')('calendarDuty.numbered', {number}),
})
