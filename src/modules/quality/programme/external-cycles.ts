// Calculates the five-year cycles in each of which the audit unit must have an external quality assessment.
import type {Facts, Occurrence} from '#core/rules'
import {buildNumberedOccurrenceLabel, listDutyIntervals, openAfterRecordedAct} from '#modules/compliance'
import {addDays, type Day} from '#thai'

type ExternalHistory = {
  establishedOn: Day | null
  /** The dates on which external assessments were completed, oldest first. */
  assessedOn: readonly Day[]
  /**
   * The date on which the five-yearly assessment rule came into force. If a unit's five years would have ended before
   * then, they are counted from the day before this date instead.
   */
  inForceFrom: Day
  recordsBeginOn: Day | null
  today: Day
  deadlineAfter(countsFrom: Day): Day | null
}

/**
 * Lists the five-year cycles in which an audit unit must be assessed externally. A cycle's key is its start date, so
 * keys stay the same when an earlier assessment is entered. Too long a gap between two recorded assessments counts as a
 * late cycle, even before `recordsBeginOn`.
 */
export function listExternalAssessmentCycles(history: ExternalHistory): Occurrence[] {
  const {establishedOn, assessedOn, inForceFrom, recordsBeginOn, deadlineAfter} = history
  const dates = [...new Set([...(establishedOn ? [establishedOn] : []), ...assessedOn])].sort()
  const first = assessedOn.findLast((day) => day < inForceFrom) ?? dates[0]
  if (!first) return [{key: '', name: '', facts: {doneOn: null}}]
  const endsBefore = (countsFrom: Day, day: Day) => (deadlineAfter(countsFrom) ?? day) < day
  const acts = dates.filter((day) => day > first && assessedOn.includes(day))
  const beforeRecords: Facts[] = []
  let startsOn = endsBefore(first, inForceFrom) ? addDays(inForceFrom, -1) : first
  for (const doneOn of acts) {
    if (recordsBeginOn === null || !endsBefore(startsOn, recordsBeginOn)) break
    // Do not list a cycle that ends at the first recorded assessment. Earlier assessments may exist only on paper, so
    // the true start of that cycle is unknown.
    if (doneOn !== assessedOn[0]) beforeRecords.push({countsFrom: startsOn, doneOn})
    else if (doneOn >= recordsBeginOn) break
    startsOn = doneOn
  }
  const laterActs = acts.filter((day) => day > startsOn).map((day) => ({day}))
  const since = listDutyIntervals({...history, startsOn, acts: laterActs, endedOn: null, settlesEarlierRounds: true})
  return [...beforeRecords.map((facts) => ({facts, hasLapsed: false})), ...since].map(
    ({facts, hasLapsed = false}, index) => ({
      key: String(facts.countsFrom),
      name: buildNumberedOccurrenceLabel(index + 1).name,
      facts,
      hasLapsed,
      ...openAfterRecordedAct(assessedOn, String(facts.countsFrom), recordsBeginOn),
    }),
  )
}
