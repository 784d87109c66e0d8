// The occurrences of the duty to have an external assessment every five years.
import type {Facts, Occurrence} from '#core/rules'
import {intervalOccurrences, numberedOccurrence} from '#modules/compliance'
import {addDays, type Day} from '#thai'

type ExternalHistory = {
  establishedOn: Day | null
  /** The dates on which external assessments were completed, oldest first. */
  assessedOn: readonly Day[]
  /** The first day of the rule. A cycle that would have ended earlier counts from the eve of this day. */
  inForceFrom: Day
  recordsBeginOn: Day | null
  today: Day
  deadlineAfter(countsFrom: Day): Day | null
}

/**
 * Lists the cycles, keyed by the date from which each counts, so that entering an earlier assessment changes no key.
 * Two recorded assessments that are too far apart are late even before the records begin.
 */
export function externalCycles(history: ExternalHistory): Occurrence[] {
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
  const since = intervalOccurrences({...history, startsOn, acts: laterActs, endedOn: null})
  return [...beforeRecords, ...since.map(({facts}) => facts)].map((facts, index) => ({
    key: String(facts.countsFrom),
    name: numberedOccurrence(index + 1).name,
    facts,
  }))
}
