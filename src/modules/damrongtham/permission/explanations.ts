// Calculates the explanation letters that are owed for a delayed permit application. The compliance rule and the tasks
// use the same list.
import type {Deps, Reader} from '#core'
import {type IntervalOccurrence, intervalOccurrences, type Round, recordsBeginOf} from '#modules/compliance'
import type {Day} from '#thai'
import type {Law} from '../counter/law.ts'
import type {DelayTable, RequestTable} from './tables.ts'

export type RequestTimeline = {
  request: RequestTable
  delays: readonly DelayTable[]
  law: Law
  today: Day
  recordsBeginOn: Day | null
}

/** Whether the due date set by the citizens' manual passed without a decision. */
export const wasDelayed = ({dueOn, decidedOn}: RequestTable, today: Day): boolean =>
  dueOn !== null && dueOn < today && dueOn < (decidedOn ?? today)

/**
 * Reads the date on which the centre's records begin. Returns null if no application is delayed, because only delayed
 * applications need that date.
 */
export async function readRecordsBegin({clock, modules}: Deps, db: Reader, requests: readonly RequestTable[]) {
  const today = clock.today()
  if (!requests.some((request) => wasDelayed(request, today))) return null
  return (await recordsBeginOf(db, modules, today)).get('permission-request') ?? null
}

export function explanationOccurrences({
  request,
  delays,
  law,
  today,
  recordsBeginOn,
}: RequestTimeline): IntervalOccurrence[] {
  const {completeOn, dueOn, decidedOn} = request
  if (dueOn === null || !wasDelayed(request, today)) return []
  return intervalOccurrences({
    startsOn: dueOn,
    acts: delays.map(({id, explainedOn, roundCountsFrom}) => ({id, day: explainedOn, roundCountsFrom})),
    endedOn: decidedOn,
    today,
    recordsBeginOn,
    deadlineAfter: (countsFrom) => law.dueOn('delay', {completeOn, countsFrom}),
  })
}

/** Lists the required explanations of a delay, each with its due date. */
export function explanationRounds(timeline: RequestTimeline): Round[] {
  const {request, law} = timeline
  return explanationOccurrences(timeline).map((occurrence) => ({
    ...occurrence,
    dueOn: law.dueOn('delay', {completeOn: request.completeOn, countsFrom: occurrence.countsFrom}),
  }))
}

/** Returns the deadline of the oldest explanation that is still owed. */
export function nextExplanationDay(timeline: RequestTimeline): Day | null {
  const {recordsBeginOn} = timeline
  const deadlines = explanationRounds(timeline)
    .filter(({act}) => act === null)
    .map(({dueOn}) => dueOn)
  return deadlines.find((day) => day !== null && day >= (recordsBeginOn ?? day)) ?? null
}
