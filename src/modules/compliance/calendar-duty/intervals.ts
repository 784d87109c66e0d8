// The occurrences of a duty that returns at an interval, such as a follow-up at least every 60 days.
import {translator} from '#core'
import type {Occurrence} from '#core/rules'
import {addDays, type Day} from '#thai'

export type IntervalDuty = {
  /** The date from which the first interval counts. */
  startsOn: Day
  /** The dates on which the duty was done, in any order. */
  acts: readonly Day[]
  /** The date on which the duty ended, such as the closure of a finding. */
  endedOn: Day | null
  today: Day
  /** An interval that ended before this date without a recorded act may have been kept on paper. */
  recordsBeginOn: Day | null
  /** The last day of an interval, from the rule's own `dueOn`. */
  deadlineAfter(countsFrom: Day): Day | null
}

type Interval = {countsFrom: Day; doneOn: Day | null}

/** Limits the results of one gap between acts, which a very short interval or a mistyped year would multiply. */
const maxSkipped = 100

/**
 * Lists the occurrences up to today. Every whole interval without an act is one overdue occurrence. An act answers the
 * oldest overdue occurrence, or else the running one, and the next interval counts from the act. One skipped interval
 * therefore makes one act late, and does not make all later acts late.
 */
export function intervalOccurrences(duty: IntervalDuty): Occurrence[] {
  const {startsOn, endedOn, today} = duty
  const hasEnded = endedOn !== null && endedOn <= today
  const lastDay = hasEnded ? endedOn : today
  if (startsOn > lastDay) return []
  const intervals: Interval[] = []
  let countsFrom = startsOn
  for (const act of duty.acts.filter((day) => startsOn <= day && day <= lastDay).sort()) {
    const {skipped, running} = intervalsUntil(duty, countsFrom, act)
    intervals.push(...skipped)
    const overdue = intervals.find(({doneOn}) => doneOn === null)
    if (overdue) overdue.doneOn = act
    else if (running.countsFrom <= act) intervals.push({...running, doneOn: act})
    countsFrom = act
  }
  const {skipped, running} = intervalsUntil(duty, countsFrom, lastDay)
  const occurrences = [...intervals, ...skipped, ...(hasEnded ? [] : [running])].map((facts, index) => ({
    ...numberedOccurrence(index + 1),
    facts,
    hasLapsed: hasEnded,
  }))
  // The check reports the gap before the records as undecided, until the records show an act or a breach.
  const isUnknown = !hasEnded && skipped.length === 0 && running.countsFrom !== countsFrom
  return isUnknown ? [{key: '0', name: '', facts: {countsFrom, doneOn: null}}, ...occurrences] : occurrences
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
      skipped.push({countsFrom, doneOn: null})
      countsFrom = dueOn
    }
  }
  return {skipped, running: {countsFrom, doneOn: null}}
}

/** The key and the name of an occurrence that is known by its place in a sequence. */
export const numberedOccurrence = (number: number): Pick<Occurrence, 'key' | 'name'> => ({
  key: String(number),
  name: translator('th')('calendarDuty.numbered', {number}),
})
