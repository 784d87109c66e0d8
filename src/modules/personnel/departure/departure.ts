// When somebody goes: docs/reference/handover.md says what counts. Records store no copy of it, so that a departure
// which is entered late, corrected or withdrawn holds for all of them.
import {addDays, type Day} from '#thai'
import {isGone, withoutDuty} from '../official/official-status.ts'
import type {Unit} from '../unit/unit.ts'

/** A row without a day holds from the beginning: a file that was overwritten tells only when that was done. */
type Change = {day: Day | null; recordedOn: Day}
export type Posting = Change & Record<'unitId' | 'parentId' | 'grandparentId' | 'closedOn', string | null>

/** The earliest first, and one for a day. */
export type Timeline = {postings: Posting[]; statuses: (Change & {status: string | null})[]; retiresOn: Day | null}

/** `day` is his first day away. `isFinal`: he can keep nothing. `until`: the day on which he is back. */
export type Departure = {day: Day; isFinal: boolean; until?: Day; isUndated?: boolean}

/** As `since`, an instant stands for its day. `awayFrom`: only a move that takes him away from this unit counts. */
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

/** A day of leaving overrules his age, and so does a return after it. */
function exitsOf({statuses, retiresOn}: Timeline): Departure[] {
  const exits = absences(statuses, ({status}) => isGone(status))
  if (!retiresOn || exits.some(({until}) => !until || until >= retiresOn)) return exits
  return [...exits, {day: retiresOn, isFinal: true}]
}

const isWithin = ({unitId, parentId, grandparentId}: Posting, above: Posting) =>
  [unitId, parentId, grandparentId].includes(above.unitId)

const isAround = ({unitId, parentId}: Posting, unit: NonNullable<Naming['awayFrom']>) =>
  parentId === unit.id || [unit.id, unit.parentId, unit.reportsToId].includes(unitId)

/** His first days in other offices. A merger is no move: people go together with their work. */
export const movingDays = ({postings}: Timeline, {since, awayFrom}: Naming = {since: ''}): Day[] =>
  postings.flatMap((to, at) => {
    const from = postings[at - 1]
    if (!from || !to.day || to.day <= since) return []
    if (isWithin(to, from) || isWithin(from, to) || from.closedOn === to.day) return []
    return !awayFrom || (isAround(from, awayFrom) && !isAround(to, awayFrom)) ? to.day : []
  })

/** The earliest first. Whoever comes from outside brings nothing to hand over. */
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

/** When somebody whom a record names leaves or moves. He may have been named before he arrived. */
export function departureDay(timeline: Timeline, naming: Naming): Day | null {
  const exit = exitsOf(timeline).find(({day, until, isUndated}) => !until || (!isUndated && day >= naming.since))
  return earliest(exit?.day, ...movingDays(timeline, naming))
}

/** His last day in this very unit, or with null in the province. Times from which he returns do not count. */
export function lastDayIn(timeline: Timeline, unitId: string | null): Day | null {
  // a file that no longer shows him there at all tells only when it was overwritten
  const postings = timeline.postings.map((posting, at) => (at === 0 ? {...posting, day: null} : posting))
  const away = absences(postings, (posting) => unitId !== null && posting.unitId !== unitId)
  const day = earliest(lasting(exitsOf(timeline))?.day, lasting(away)?.day)
  return day && addDays(day, -1)
}

export const isGoneOn = (lastDay: Day | null, day: Day): boolean => lastDay !== null && lastDay < day

/** His times out of service, elsewhere or suspended. */
export const timesWithoutDuty = ({statuses}: Timeline): Departure[] =>
  absences(statuses, ({status}) => withoutDuty.includes(status ?? ''))

/** Null if he is at work, or his file does not tell since when he is not. */
export function withoutDutySince(timeline: Timeline): Day | null {
  const absence = lasting(timesWithoutDuty(timeline))
  return absence && !absence.isUndated ? absence.day : null
}

/** His retirement day, if it has come and no later leaving or return extends his service. */
export function retiredSince(expected: Timeline, today: Day): Day | null {
  const {retiresOn} = expected
  if (!retiresOn || retiresOn > today) return null
  return exitsOf(expected).some(({day, until}) => day > retiresOn || (until && until >= retiresOn)) ? null : retiresOn
}
