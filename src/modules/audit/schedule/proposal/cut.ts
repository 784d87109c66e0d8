// Takes days out of a slot, and leaves as much of it as possible where it is.
import {addDays} from '#thai'
import {runsOf} from '../free-days.ts'
import {hullOf, overlap, type Span, spread, workingDaysIn, workingDaysOf} from '../working-time.ts'
import type {Booking, Reason, Situation, Slot, Work} from './proposal.ts'

/**
 * What remains of a slot without these periods and its auditor's leave. The part before the proposal's first day stays,
 * with its share of the person-days less those that leave made impossible.
 */
export function cut(slot: Booking, periods: readonly Span[], {span, leaves, calendar}: Situation): Booking[] {
  const {officialId, personDays} = slot
  const lost = [...periods, ...leaves.filter((leave) => leave.officialId === officialId)]
  const working = workingDaysOf(slot, calendar)
  const usable = working.filter((day) => !lost.some(({fromDay, toDay}) => fromDay <= day && day <= toDay))
  const ahead = usable.filter((day) => day >= span.fromDay)
  const elapsed = working.filter((day) => day < span.fromDay).length
  const done = Math.min(usable.length - ahead.length, Math.ceil((personDays * elapsed) / (working.length || 1)))
  const runs = runsOf({slots: [], leaves: lost.map((each) => ({...each, officialId})), calendar}, [officialId], ahead)
  const shares = spread(
    Math.min(personDays - done, ahead.length),
    runs.map((run) => workingDaysIn(run, calendar)),
  )
  return [
    {...slot, toDay: addDays(span.fromDay, -1), personDays: done},
    ...runs.map((run, at) => ({...slot, ...run, personDays: shares[at] ?? 0})),
  ].filter((part) => part.personDays > 0)
}

/** Why a slot cannot stay as it is, and the days that it loses. Null if it can. */
export function obstacleOf(slot: Slot, work: Work, situation: Situation): {reason: Reason; lost: Span} | null {
  const {span, auditors, slots, leaves, calendar} = situation
  const {officialId} = slot
  const ahead = overlap(slot, span)
  if (!ahead) return null
  const rest = {...ahead, toDay: slot.toDay}
  if (!auditors.includes(officialId)) return {reason: {kind: 'former', officialId}, lost: rest}
  const start = (hullOf(slots.filter(({what}) => what === work.what)) ?? slot).fromDay
  const bar = work.barOf(officialId, start, rest.fromDay) ?? work.barOf(officialId, start, rest.toDay)
  if (bar) return {reason: {kind: 'barred', officialId, bar}, lost: rest}
  const lost = leaves
    .flatMap((leave) => (leave.officialId === officialId && overlap(leave, ahead)) || [])
    .find((days) => workingDaysIn(days, calendar) > 0)
  return lost ? {reason: {kind: 'away', officialId, values: lost}, lost} : null
}
