// Calculates the explanation letters that are owed for a delayed permit application. The compliance rule and the tasks
// use the same list.
import type {Deps, Reader} from '#core'
import {
  type DutyOccurrenceWithDueDate,
  type IntervalOccurrence,
  listDutyIntervals,
  loadRecordKeepingStartDates,
} from '#modules/compliance'
import type {Day} from '#thai'
import type {ServiceCounterDeadlines} from '../counter/law.ts'
import type {PermitDelayTable, PermitRequestTable} from './tables.ts'

export type PermitTimeline = {
  request: PermitRequestTable
  delays: readonly PermitDelayTable[]
  law: ServiceCounterDeadlines
  today: Day
  recordsBeginOn: Day | null
}

/**
 * Whether a permit application was still undecided when its deadline passed. The deadline comes from the citizens'
 * manual, the published guide to that type of permit.
 */
export const wasPermitDelayed = ({dueOn, decidedOn}: PermitRequestTable, today: Day): boolean =>
  dueOn !== null && dueOn < today && dueOn < (decidedOn ?? today)

/**
 * Reads the date from which the centre has recorded permit applications in Mukda. The date is needed only for delayed
 * applications, so null is returned if none of `requests` is delayed.
 */
export async function readPermitRecordsStartDate(
  {clock, modules}: Deps,
  db: Reader,
  requests: readonly PermitRequestTable[],
) {
  const today = clock.today()
  if (!requests.some((request) => wasPermitDelayed(request, today))) return null
  return (await loadRecordKeepingStartDates(db, modules, today)).get('permission-request') ?? null
}

export function listRequiredDelayExplanations({
  request,
  delays,
  law,
  today,
  recordsBeginOn,
}: PermitTimeline): IntervalOccurrence[] {
  const {completeOn, dueOn, decidedOn} = request
  if (dueOn === null || !wasPermitDelayed(request, today)) return []
  return listDutyIntervals({
    startsOn: dueOn,
    acts: delays.map(({id, explainedOn, roundCountsFrom}) => ({id, day: explainedOn, roundCountsFrom})),
    endedOn: decidedOn,
    today,
    recordsBeginOn,
    deadlineAfter: (countsFrom) => law.dueOn('delay', {completeOn, countsFrom}),
    settlesEarlierRounds: true,
  })
}

/** Lists the required explanations of a delay, each with its due date. */
export function listDelayExplanationDeadlines(timeline: PermitTimeline): DutyOccurrenceWithDueDate[] {
  const {request, law} = timeline
  return listRequiredDelayExplanations(timeline).map((occurrence) => ({
    ...occurrence,
    dueOn: law.dueOn('delay', {completeOn: request.completeOn, countsFrom: occurrence.countsFrom}),
  }))
}

/** Returns the deadline of the oldest outstanding letter that must explain a permit's delay to the applicant. */
export function nextExplanationDueDate(timeline: PermitTimeline): Day | null {
  const {recordsBeginOn} = timeline
  const deadlines = listDelayExplanationDeadlines(timeline)
    .filter(({act, hasLapsed}) => act === null && !hasLapsed)
    .map(({dueOn}) => dueOn)
  return deadlines.find((day) => day !== null && day >= (recordsBeginOn ?? day)) ?? null
}
