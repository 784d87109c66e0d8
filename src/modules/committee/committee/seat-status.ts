// The status of a committee's seats on a date: vacancies, expired terms, and the legal deadlines for filling them.

import type {Deps} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'
import {addDays, addMonths, type Day, daysBetween} from '#thai'
import type {CommitteeMemberTable} from '../tables.ts'
import type {CommitteeRequirements} from './committee-kind.ts'
import {isSeatOccupiedOn} from './member.ts'

export type SeatTerm = Pick<
  CommitteeMemberTable,
  'id' | 'capacity' | 'name' | 'officialId' | 'fromDay' | 'toDay' | 'endedOn' | 'replacesId'
> & {hasDeparted?: true; isSucceeded?: true}

/** The last day of a term that begins on this day. */
export const calculateTermEndDate = (fromDay: Day, years: number): Day => addDays(addMonths(fromDay, years * 12), -1)

/**
 * Returns the length of a term in years, rounded up to whole months. A term that ends on its anniversary has the same
 * length as one that ends the day before.
 */
export function calculateTermYears({fromDay, toDay}: Pick<SeatTerm, 'fromDay' | 'toDay'>): number {
  let months = 0
  while (toDay !== null && addMonths(fromDay, months) < toDay) months += 1
  return months / 12
}

/**
 * A seat vacated before the end of its term and not filled since. `daysLeft`: the rest of the term, including the day
 * on which the seat became vacant.
 */
export type Vacancy = {seat: SeatTerm; since: Day; daysLeft: number}

/**
 * Maps each seat's ID to its successor. If an appointment names no predecessor, the new member succeeds the longest
 * waiting seat of the same capacity that fell vacant during the current term, or whose term has ended.
 */
export function mapSeatSuccessors<S extends SeatTerm>(seats: readonly S[]): Map<string, S> {
  const successors = new Map(seats.flatMap((seat) => (seat.replacesId ? [[seat.replacesId, seat] as const] : [])))
  const newcomers = new Set(
    seats.filter(({replacesId}) => replacesId === null).sort((a, b) => a.fromDay.localeCompare(b.fromDay)),
  )
  const openings = seats.flatMap((seat) => {
    const {id, fromDay, toDay, endedOn} = seat
    if (toDay === null || endedOn === fromDay || successors.has(id)) return []
    return endedOn !== null && endedOn <= toDay ? {seat, from: endedOn, to: toDay} : {seat, from: toDay, to: null}
  })
  for (const {seat, from, to} of openings.sort((a, b) => a.from.localeCompare(b.from))) {
    const successor = [...newcomers].find(
      ({capacity, fromDay}) =>
        capacity === seat.capacity && fromDay > seat.fromDay && fromDay >= from && (to === null || fromDay <= to),
    )
    if (!successor) continue
    successors.set(seat.id, successor)
    newcomers.delete(successor)
  }
  return successors
}

const hasBegun = (seat: SeatTerm | undefined, day: Day) => seat !== undefined && seat.fromDay <= day

/**
 * Ends each membership of one committee on the day on which its successor begins. This matters if the appointment named
 * no predecessor, because no end is then stored. Such a seat is marked `isSucceeded`.
 */
export function endSucceededSeats<S extends SeatTerm>(seats: readonly S[]): S[] {
  const successors = mapSeatSuccessors(seats)
  return seats.map((seat) => {
    const endedOn = successors.get(seat.id)?.fromDay
    if (!endedOn || (seat.endedOn !== null && seat.endedOn <= endedOn)) return seat
    const {hasDeparted: _, ...stored} = seat
    return {...stored, endedOn, isSucceeded: true} as S
  })
}

/** Vacancies on a day, the oldest first. Once the term is over, its seats no longer count as vacant. */
export function listSeatVacancies(seats: readonly SeatTerm[], day: Day): Vacancy[] {
  const successors = mapSeatSuccessors(seats)
  return seats
    .flatMap((seat): Vacancy[] => {
      const {id, toDay, endedOn} = seat
      const isOpen = toDay !== null && endedOn !== null && endedOn <= day && endedOn <= toDay && toDay >= day
      return isOpen && !hasBegun(successors.get(id), day)
        ? [{seat, since: endedOn, daysLeft: daysBetween(endedOn, toDay) + 1}]
        : []
    })
    .sort((a, b) => a.since.localeCompare(b.since))
}

/**
 * Returns the date on which the committee's most recent expired term ended (`endedOn`), and the date by which all
 * members of that term had been replaced (`renewedOn`). `renewedOn` is null while any member is still serving on the
 * expired term.
 */
export function findLastEndedTerm(seats: readonly SeatTerm[], day: Day): {endedOn: Day | null; renewedOn: Day | null} {
  const past = seats.filter(({toDay}) => toDay !== null && toDay < day)
  const heldOver = past.filter((seat) => isSeatOccupiedOn(seat, day)).map(({toDay}) => toDay ?? '')
  if (heldOver.length > 0) return {endedOn: heldOver.sort()[0] ?? null, renewedOn: null}
  const served = past.filter(({toDay, endedOn}) => endedOn !== null && toDay !== null && endedOn > toDay)
  const endedOn =
    served
      .map(({toDay}) => toDay ?? '')
      .sort()
      .at(-1) ?? null
  const followed = served.filter(({toDay}) => toDay === endedOn).map(({endedOn: on}) => on ?? '')
  return {endedOn, renewedOn: followed.sort().at(-1) ?? null}
}

const isSameHolder = (a: SeatTerm, b: SeatTerm): boolean =>
  a.capacity === b.capacity && (a.officialId === null ? a.name === b.name : a.officialId === b.officialId)

/** How many terms in a row the holder has served, including this one. */
export function countConsecutiveTerms(seat: SeatTerm, seats: readonly SeatTerm[]): number {
  const before = seats.find(
    (each) =>
      each.id !== seat.id && isSameHolder(each, seat) && each.endedOn === seat.fromDay && each.fromDay < seat.fromDay,
  )
  return before ? 1 + countConsecutiveTerms(before, seats) : 1
}

/**
 * A warning about a vacancy or the end of a term. `dueOn` is the legal deadline for the new appointment, or null if
 * there is none.
 */
export type SeatWarning =
  | {about: 'vacancy'; seat: SeatTerm; since: Day; dueOn: Day | null; optional: boolean}
  | {about: 'term-ends' | 'term-ended'; seats: SeatTerm[]; on: Day; dueOn: Day | null}

/** How many months before the end of a term the warning appears. */
const termWarningMonths = 4

export const subcommitteeRenewalRuleId = 'civil-service/subcommittee-renewed-in-60-days'
export const seatVacancyDeadlineRuleId = 'civil-service/vacancy-filled-in-30-days'
const ruleParameters = {
  renewDays: {rule: subcommitteeRenewalRuleId, name: 'days'},
  vacancyDays: {rule: seatVacancyDeadlineRuleId, name: 'days'},
  daysLeft: {rule: seatVacancyDeadlineRuleId, name: 'daysLeft'},
}

export const loadTermRules = (deps: Pick<Deps, 'modules' | 'clock' | 'db' | 'officeLaw'>) =>
  loadRuleDeadlines(
    deps,
    deps.db,
    {renewal: subcommitteeRenewalRuleId, vacancy: seatVacancyDeadlineRuleId},
    ruleParameters,
  )
export type TermOfOfficeRules = Awaited<ReturnType<typeof loadTermRules>>

/**
 * Warns of a vacancy when the personnel register shows that a committee member has left. Applies only to seats with no
 * fixed end date. The warning remains until the secretary fills the seat or records its end.
 */
function departureWarnings(seat: SeatTerm, seats: readonly SeatTerm[], day: Day): SeatWarning[] {
  const {id, capacity, toDay, endedOn: since, hasDeparted} = seat
  if (!hasDeparted || toDay !== null || since === null || since > day) return []
  const isFilled = seats.some((other) =>
    other.replacesId ? other.replacesId === id : other.capacity === capacity && other.fromDay >= since,
  )
  return isFilled ? [] : [{about: 'vacancy', seat, since, dueOn: null, optional: false}]
}

export function listSeatWarnings(seats: readonly SeatTerm[], law: TermOfOfficeRules | null, day: Day): SeatWarning[] {
  const vacant = listSeatVacancies(seats, day).map(({seat, since, daysLeft}): SeatWarning => {
    const optional = law !== null && daysLeft < law.number('daysLeft', day)
    const dueOn = law && !optional ? law.dueOn('vacancy', {countsFrom: since}) : null
    return {about: 'vacancy', seat, since, dueOn, optional}
  })
  const soon = addMonths(day, termWarningMonths)
  const ending = seats.filter((seat) => seat.toDay !== null && seat.toDay <= soon && isSeatOccupiedOn(seat, day))
  const terms = [...Map.groupBy(ending, ({toDay}) => toDay ?? '')].sort(([a], [b]) => a.localeCompare(b))
  return [
    ...vacant,
    ...seats.flatMap((seat) => departureWarnings(seat, seats, day)),
    ...terms.map(([on, ofThem]): SeatWarning => {
      const dueOn = law?.dueOn('renewal', {termEndedOn: on}) ?? null
      return {about: on < day ? 'term-ended' : 'term-ends', seats: ofThem, on, dueOn}
    }),
  ]
}

export type SeatCount = {
  capacity: string
  least: number
  most: number | null
  have: number
  state: 'full' | 'short' | 'over'
}

/**
 * Compares the number of people in each committee role, such as expert, with the number that the law requires. If
 * someone holds a role that this type of committee no longer has, that role gets the status `over` (too many).
 */
export function countSeatsByCapacity(capacities: readonly string[], kind: CommitteeRequirements): SeatCount[] {
  const count = (capacity: string) => capacities.filter((each) => each === capacity).length
  const former = [...new Set(capacities)].filter((each) => !kind.seats.some(({capacity}) => capacity === each))
  return [...kind.seats, ...former.map((capacity) => ({capacity, least: 0, most: 0}))].map(
    ({capacity, least, most}) => {
      // A member-secretary can make up a shortfall of members or of secretaries.
      const both = ['member', 'secretary'].includes(capacity) ? count('member-secretary') : 0
      const have = Math.max(count(capacity), Math.min(least, count(capacity) + both))
      return {
        capacity,
        least,
        most,
        have,
        state: have < least ? 'short' : most !== null && have > most ? 'over' : 'full',
      }
    },
  )
}
