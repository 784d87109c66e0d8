// The occurrences of a duty that returns at an interval, such as a follow-up at least every 60 days.
import {translator} from '#core'
import type {Occurrence} from '#core/rules'
import {addDays, type Day, daysBetween} from '#thai'

export type IntervalDutyCompletion = {
  day: Day
  /** The ID of the record that shows the duty was performed, used to build the URL of its correction form. */
  id?: string
  /**
   * Identifies which interval of the repeating duty this completion counts for, as chosen by the user. The value is the
   * start date that the interval had at the time of that choice.
   */
  roundCountsFrom?: Day | null
}

export type IntervalDuty = {
  /** The date on which the recurring duty's first interval begins. */
  startsOn: Day
  /** The occasions on which the duty was performed, in any order. */
  acts: readonly IntervalDutyCompletion[]
  /** The date on which the duty ended, such as the closure of a finding. */
  endedOn: Day | null
  today: Day
  /**
   * The date on which the office's records begin. An interval that ended earlier with no recorded act may have been
   * fulfilled on paper.
   */
  recordsBeginOn: Day | null
  /**
   * Returns the deadline of a duty interval that starts on `countsFrom`, calculated with the compliance rule's `dueOn`
   * definition.
   */
  deadlineAfter(countsFrom: Day): Day | null
  /**
   * Set if performing the duty once brings it up to date. The other intervals that were overdue then count as missed,
   * and ask for no more action.
   */
  settlesEarlierRounds?: true
}

/**
 * One interval of a repeating duty. `act` is the occasion on which the duty was performed for this interval, or null if
 * it has not been performed yet.
 */
type Interval = {countsFrom: Day; act: IntervalDutyCompletion | null}

export type IntervalOccurrence = Occurrence & Interval

/**
 * The maximum number of missed intervals reported between two performances of a duty. A very short interval or a
 * mistyped year would otherwise produce a flood of results.
 */
const maxSkipped = 100

/**
 * Lists the intervals of a repeating duty up to today, such as a follow-up that is due every 60 days. Each interval
 * that passed without a follow-up is overdue. A follow-up is credited to the interval that the user chose, or else to
 * the oldest overdue interval, or else to the current one. The next interval starts on the follow-up's date. Skipping
 * one interval therefore makes only one follow-up late, not all later ones.
 */
export function listDutyIntervals(duty: IntervalDuty): IntervalOccurrence[] {
  const {startsOn, endedOn, today} = duty
  const hasEnded = endedOn !== null && endedOn <= today
  const lastDay = hasEnded ? endedOn : today
  if (startsOn > lastDay) return []
  const intervals: Interval[] = []
  let countsFrom = startsOn
  // Sort the completions of the duty by date. On the same day, one that meets its deadline goes before one that makes
  // up for a missed deadline. Each completion starts a new interval, so the opposite order would replace the interval
  // that the on-time one belongs to.
  const acts = duty.acts
    .filter(({day}) => startsOn <= day && day <= lastDay)
    .sort(
      (a, b) => a.day.localeCompare(b.day) || Number(meetsNamedDeadline(duty, b)) - Number(meetsNamedDeadline(duty, a)),
    )
  for (const act of acts) {
    const {skipped, running} = intervalsUntil(duty, countsFrom, act.day)
    intervals.push(...skipped)
    // A settled interval is credited only if the user chose it.
    const overdue = findAnsweredOverdue(
      duty,
      duty.settlesEarlierRounds && !act.roundCountsFrom ? skipped : intervals,
      act,
    )
    if (overdue) overdue.act = act
    else if (running.countsFrom <= act.day) intervals.push({...running, act})
    countsFrom = act.day
  }
  const {skipped, running} = intervalsUntil(duty, countsFrom, lastDay)
  const occurrences = [...intervals, ...skipped, ...(hasEnded ? [] : [running])].map((interval, index) => ({
    ...buildNumberedOccurrenceLabel(index + 1),
    ...withFacts(interval),
    ...openAfterRecordedAct(
      acts.map(({day}) => day),
      interval.countsFrom,
      duty.recordsBeginOn,
    ),
    hasLapsed: hasEnded || (duty.settlesEarlierRounds === true && index < intervals.length),
  }))
  const unknownFrom = findIntervalBeforeRecords(duty, acts, lastDay)
  if (unknownFrom === null) return occurrences
  const hasLapsed = hasEnded || (duty.settlesEarlierRounds === true && countsFrom > unknownFrom)
  return [{key: '0', name: '', ...withFacts({countsFrom: unknownFrom, act: null}), hasLapsed}, ...occurrences]
}

/**
 * Returns the start of the last interval that ended without a recorded act before the office's records begin, or null.
 * The duty may have been performed on paper. Later intervals and acts do not answer that question, so the interval stays
 * listed and its year's figures do not change. A duty that ended before the records begin has no such interval.
 */
function findIntervalBeforeRecords(duty: IntervalDuty, acts: readonly IntervalDutyCompletion[], lastDay: Day) {
  const {startsOn, endedOn, recordsBeginOn, deadlineAfter} = duty
  if (recordsBeginOn === null || (endedOn === lastDay && endedOn < recordsBeginOn)) return null
  const countsFrom = acts.findLast(({day}) => day < recordsBeginOn)?.day ?? startsOn
  const dueOn = deadlineAfter(countsFrom)
  return dueOn !== null && countsFrom < dueOn && dueOn < recordsBeginOn && dueOn < lastDay ? countsFrom : null
}

/**
 * Returns the `opensOn` of a round that follows an act which is dated before the records begin. The office has then
 * entered the duty's last act, so it is not asked whether there was a later one on paper.
 * @param previousRound the day of the previous act, or the days between which it must lie
 */
export function openAfterRecordedAct(
  actDays: readonly Day[],
  previousRound: Day | {startsOn: Day; endsOn: Day},
  recordsBeginOn: Day | null,
): Pick<Occurrence, 'opensOn'> {
  const {startsOn, endsOn} =
    typeof previousRound === 'string' ? {startsOn: previousRound, endsOn: previousRound} : previousRound
  if (recordsBeginOn === null || recordsBeginOn <= endsOn) return {}
  return actDays.some((day) => startsOn <= day && day <= endsOn) ? {opensOn: recordsBeginOn} : {}
}

const withFacts = ({countsFrom, act}: Interval) => ({countsFrom, act, facts: {countsFrom, doneOn: act?.day ?? null}})

/** Whether the duty was performed by the deadline of the interval that the user chose for it. */
function meetsNamedDeadline({deadlineAfter}: IntervalDuty, {day, roundCountsFrom}: IntervalDutyCompletion): boolean {
  if (!roundCountsFrom) return false
  return day <= roundCountsFrom || day <= (deadlineAfter(roundCountsFrom) ?? roundCountsFrom)
}

/**
 * Decides which interval of a recurring duty a completion counts for. Returns an overdue interval, or undefined for the
 * current one. The interval that the user chose may no longer exist, because a backdated entry shifts all later
 * intervals. So a completion that met the chosen deadline counts for the current interval. A late one counts for the
 * unfulfilled interval that starts nearest to the chosen one.
 */
function findAnsweredOverdue(duty: IntervalDuty, intervals: readonly Interval[], act: IntervalDutyCompletion) {
  const open = intervals.filter((interval) => interval.act === null)
  const {roundCountsFrom} = act
  if (!roundCountsFrom) return open[0]
  if (meetsNamedDeadline(duty, act)) return undefined
  const distance = ({countsFrom}: Interval) => Math.abs(daysBetween(countsFrom, roundCountsFrom))
  return open.sort((a, b) => distance(a) - distance(b))[0]
}

/**
 * Returns the intervals since `from` that ended without the duty being performed, and the interval that contains `day`.
 */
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

/** Builds the key and display name for the nth repetition of a duty. */
export const buildNumberedOccurrenceLabel = (number: number): Pick<Occurrence, 'key' | 'name'> => ({
  key: String(number),
  name: translator('th')('calendarDuty.numbered', {number}),
})
