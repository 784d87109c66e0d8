// Derives when an official leaves or moves, as defined in docs/reference/handover.md. Other records store no copy of
// the date, so a departure that is entered late, corrected or withdrawn applies to all of them.
import {addDays, type Day} from '#thai'
import {isGone, withoutDuty} from '../official/official-status.ts'
import type {Unit} from '../unit/unit.ts'

/**
 * A dated change in a personnel file. A null `day` means valid from the beginning, as in an overwritten file, where
 * only the date of recording is known.
 */
type Change = {day: Day | null; recordedOn: Day}
export type Posting = Change & Record<'unitId' | 'parentId' | 'grandparentId' | 'closedOn', string | null>

/**
 * An official's postings and statuses, each sorted earliest first with at most one row per date, and their retirement
 * date.
 */
export type Timeline = {postings: Posting[]; statuses: (Change & {status: string | null})[]; retiresOn: Day | null}

/**
 * An official's departure. `day` is the first day away and `until` the date of return. `isFinal` is true if the
 * official can keep no responsibilities.
 */
export type Departure = {day: Day; isFinal: boolean; until?: Day; isUndated?: boolean}

/**
 * Selects an official's moves. Only moves after the date of `since`, which may be a timestamp, count. With `awayFrom`,
 * only moves away from that unit count.
 */
export type Naming = {since: string; awayFrom?: Pick<Unit, 'id' | 'parentId' | 'reportsToId'> | undefined}

function absences<Row extends Change>(rows: readonly Row[], isAway: (row: Row) => boolean): Departure[] {
  return rows.flatMap((row, at) => {
    const before = rows[at - 1]
    if (!isAway(row) || (before && isAway(before))) return []
    const until = rows.slice(at).find((later) => !isAway(later))?.day
    return {day: row.day ?? row.recordedOn, isFinal: true, isUndated: row.day === null, ...(until && {until})}
  })
}

const lasting = (all: Departure[]) => all.find(({until}) => !until)
const earliest = (...days: (Day | null | undefined)[]): Day | null => days.flatMap((day) => day ?? []).sort()[0] ?? null

/**
 * Lists an official's exits from service. Retirement by age is added unless a permanent exit is recorded, or a return
 * on or after the retirement date.
 */
function exitsOf({statuses, retiresOn}: Timeline): Departure[] {
  const exits = absences(statuses, ({status}) => isGone(status))
  if (!retiresOn || exits.some(({until}) => !until || until >= retiresOn)) return exits
  return [...exits, {day: retiresOn, isFinal: true}]
}

const isWithin = ({unitId, parentId, grandparentId}: Posting, above: Posting) =>
  [unitId, parentId, grandparentId].includes(above.unitId)

const isAround = ({unitId, parentId}: Posting, unit: NonNullable<Naming['awayFrom']>) =>
  parentId === unit.id || [unit.id, unit.parentId, unit.reportsToId].includes(unitId)

/**
 * Lists the dates on which an official started in another office. A merger of units is not a move, because staff go
 * with their work.
 */
export const movingDays = ({postings}: Timeline, {since, awayFrom}: Naming = {since: ''}): Day[] =>
  postings.flatMap((to, at) => {
    const from = postings[at - 1]
    if (!from || !to.day || to.day <= since) return []
    if (isWithin(to, from) || isWithin(from, to) || from.closedOn === to.day) return []
    return !awayFrom || (isAround(from, awayFrom) && !isAround(to, awayFrom)) ? to.day : []
  })

/**
 * Lists an official's exits and moves, earliest first. A return from outside the service is not a move, because there
 * is no work to hand over.
 */
export function departuresOf(timeline: Timeline): Departure[] {
  const exits = exitsOf(timeline)
  const moves = movingDays(timeline).filter((day) => !exits.some(({until}) => until === day))
  return [...exits, ...moves.map((day) => ({day, isFinal: false}))].sort((a, b) => a.day.localeCompare(b.day))
}

const exitOn = (timeline: Timeline, on: Day) =>
  exitsOf(timeline).find(({day, until, isUndated}) => (isUndated || day <= on) && !(until && until <= on))

export const isOutOn = (timeline: Timeline, on: Day): boolean => exitOn(timeline, on) !== undefined

export const isOutForGood = (timeline: Timeline, on: Day): boolean =>
  isOutOn(timeline, on) && !exitOn(timeline, on)?.until

/**
 * Returns the date on which an official assigned to a record leaves or moves, or null. It allows for an official who
 * was assigned before arriving.
 */
export function departureDay(timeline: Timeline, naming: Naming): Day | null {
  const exit = exitsOf(timeline).find(({day, until, isUndated}) => !until || (!isUndated && day >= naming.since))
  return earliest(exit?.day, ...movingDays(timeline, naming))
}

/**
 * Returns an official's last day in exactly this unit or, if `unitId` is null, in the province. Temporary absences are
 * ignored.
 */
export function lastDayIn(timeline: Timeline, unitId: string | null): Day | null {
  // If the file no longer shows any posting in the unit, only the date on which it was overwritten is known.
  const postings = timeline.postings.map((posting, at) => (at === 0 ? {...posting, day: null} : posting))
  const away = absences(postings, (posting) => unitId !== null && posting.unitId !== unitId)
  const day = earliest(lasting(exitsOf(timeline))?.day, lasting(away)?.day)
  return day && addDays(day, -1)
}

export const isGoneOn = (lastDay: Day | null, day: Day): boolean => lastDay !== null && lastDay < day

/** Lists the periods in which an official is out of service, serving elsewhere or suspended. */
export const timesWithoutDuty = ({statuses}: Timeline): Departure[] =>
  absences(statuses, ({status}) => withoutDuty.includes(status ?? ''))

/** Returns the date since which an official has been off duty, or null if they are at work or the date is unknown. */
export function withoutDutySince(timeline: Timeline): Day | null {
  const absence = lasting(timesWithoutDuty(timeline))
  return absence && !absence.isUndated ? absence.day : null
}

/**
 * Returns an official's retirement date if it has been reached and no later exit or return extends their service, and
 * otherwise null.
 */
export function retiredSince(expected: Timeline, today: Day): Day | null {
  const {retiresOn} = expected
  if (!retiresOn || retiresOn > today) return null
  return exitsOf(expected).some(({day, until}) => day > retiresOn || (until && until >= retiresOn)) ? null : retiresOn
}
