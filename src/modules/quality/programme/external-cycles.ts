// The occurrences of the duty to have an external assessment every five years.
import type {Facts, Occurrence} from '#core/rules'
import {buildNumberedOccurrenceLabel, listDutyIntervals} from '#modules/compliance'
import {addDays, type Day} from '#thai'

type ExternalHistory = {
  establishedOn: Day | null
  /** The dates on which external assessments were completed, oldest first. */
  assessedOn: readonly Day[]
  /**
   * The date on which the rule came into force. A cycle that would have ended earlier counts from the day before this
   * date.
   */
  inForceFrom: Day
  recordsBeginOn: Day | null
  today: Day
  deadlineAfter(countsFrom: Day): Day | null
}

/**
 * Lists the five-year cycles. Each is keyed by its start date, so that entering an earlier assessment changes no key.
 * If two recorded assessments are too far apart, the cycle counts as late even if it ended before `recordsBeginOn`.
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
    // Before the first recorded assessment there may have been others on paper.
    if (doneOn !== assessedOn[0]) beforeRecords.push({countsFrom: startsOn, doneOn})
    else if (doneOn >= recordsBeginOn) break
    startsOn = doneOn
  }
  const laterActs = acts.filter((day) => day > startsOn).map((day) => ({day}))
  const since = listDutyIntervals({...history, startsOn, acts: laterActs, endedOn: null})
  return [...beforeRecords, ...since.map(({facts}) => facts)].map((facts, index) => ({
    key: String(facts.countsFrom),
    name: buildNumberedOccurrenceLabel(index + 1).name,
    facts,
  }))
}
