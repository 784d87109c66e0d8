// What somebody has taken and has left in a fiscal year, and what follows for one more leave.
import type {Facts} from '#core/rules'
import {addDays, addMonths, addYears, type Day, fiscalYearOf} from '#thai'
import {daysCounted, daysInARow, firstHalf, type Leave, lastHalf, runsOf, sumOfDays} from './days.ts'
import type {LeaveLaw} from './law.ts'
import {fiscalPeriod, isIllness, type LeaveKind} from './leave.ts'
import type {LeaveTable} from './tables.ts'

export type Person = {
  id: string
  unitId: string
  name: string
  personnelType: string
  enteredOn: Day
  /** The first day of his unbroken service. */
  servingSince: Day
  hasLeft: boolean
  /** Of all years: what is approved or waits. */
  leaves: readonly LeaveTable[]
  /** By fiscal year, where his agency has said what was left at its end. */
  vacationLeft: ReadonlyMap<number, number>
}

/** Leave as the rules need it, stored or not. */
export type Request = Leave & {birthOn: Day | null; hasCertificate: number; askedOn: Day}

/** The kinds that have a yearly limit. */
export const limitedKinds = ['vacation', 'sick', 'personal'] as const
export type LimitedKind = (typeof limitedKinds)[number]

/** Long treatment uses up the paid days of sick leave; an injury on duty does not. */
export const limitOf = (kind: LeaveKind): LeaveKind => (kind === 'long-illness' ? 'sick' : kind)

const isEmployee = ({personnelType}: Person) => personnelType === 'พนักงานราชการ'

export const withLeaves = (person: Person, keeps: (leave: LeaveTable) => boolean): Person => ({
  ...person,
  leaves: person.leaves.filter(keeps),
})

export const leavesInYear = ({leaves}: Person, year: number) =>
  leaves.filter(({fromDay, toDay}) => fiscalYearOf(fromDay) <= year && year <= fiscalYearOf(toDay))

export function taken({leaves}: Person, kind: LeaveKind, year: number, {calendar}: LeaveLaw): number {
  const alike = leaves.filter((leave) => limitOf(leave.kind) === limitOf(kind))
  return sumOfDays(alike, calendar, fiscalPeriod(year))
}

/** The days of vacation that a year brings, and those carried into it; null if the year before is not recorded. */
export function vacationOf(person: Person, year: number, law: LeaveLaw): {fresh: number; carried: number | null} {
  const {from, to} = fiscalPeriod(year)
  const rule = isEmployee(person) ? 'employeeVacation' : 'vacation'
  const number = (name: string) => law.number(rule, name, from)
  const hasServed = (years: string) => addYears(person.servingSince, number(years)) <= from
  const rightFrom = addMonths(person.servingSince, law.number('sixMonths', 'months', from))
  const fresh = rightFrom <= to ? number('days') : 0
  if (rightFrom >= from || (isEmployee(person) && !hasServed('carriedAfterYears'))) return {fresh, carried: 0}
  const most = number(!isEmployee(person) && hasServed('longYears') ? 'mostDaysLong' : 'mostDays')
  const left = person.vacationLeft.get(year - 1) ?? leftByRecords(person, year - 1, law)
  return {fresh, carried: left === null ? null : Math.max(0, Math.min(left, most - fresh))}
}

/** A year without any record may have been kept on paper, so it says nothing. */
function leftByRecords(person: Person, year: number, law: LeaveLaw): number | null {
  if (leavesInYear(person, year).length === 0) return null
  const {fresh, carried} = vacationOf(person, year, law)
  return carried === null ? null : fresh + carried - taken(person, 'vacation', year, law)
}

/** The vacation, or the paid days, of a year. `isWhole` is false where days carried over may come on top. */
export function balanceOf(person: Person, kind: LimitedKind, year: number, law: LeaveLaw) {
  const used = taken(person, kind, year, law)
  const balance = (days: number, isWhole = true) => ({days, used, left: Math.max(0, days - used), isWhole})
  if (kind === 'vacation') {
    const {fresh, carried} = vacationOf(person, year, law)
    return balance(fresh + (carried ?? 0), carried !== null)
  }
  const {from} = fiscalPeriod(year)
  if (isEmployee(person)) return balance(law.number('employeePaid', `${kind}Days`, from))
  const isYearOfEntry = kind === 'personal' && fiscalYearOf(person.enteredOn) === year
  return balance(law.number(kind, isYearOfEntry ? 'entryYearDays' : `${kind}Days`, from))
}

/** With the leave of its kind that it adjoins, so that a long one cannot be asked for in pieces. */
export function daysInRun({leaves}: Person, leave: Leave, {calendar}: LeaveLaw): number {
  const alike = leaves.filter(({kind}) => kind === leave.kind || (isIllness(kind) && isIllness(leave.kind)))
  const run = runsOf<Leave>([...alike, leave], calendar).find((each) => each.includes(leave)) ?? []
  return run.length > 1 ? (Math.max(...run.map(lastHalf)) - Math.min(...run.map(firstHalf)) + 1) / 2 : daysInARow(leave)
}

/** `person` has only the leave that this one comes on top of. The yearly limits are those of its first day. */
export function factsOf(person: Person, request: Request, law: LeaveLaw): Facts {
  const {kind, fromDay, toDay, askedOn, birthOn} = request
  const year = fiscalYearOf(fromDay)
  const vacation = balanceOf(person, 'vacation', year, law)
  return {
    ...{kind, fromDay, toDay, askedOn, personnelType: person.personnelType, servingSince: person.servingSince},
    ...(birthOn !== null && {birthOn}),
    ...(vacation.isWhole && {entitled: vacation.days}),
    hasCertificate: request.hasCertificate === 1,
    isYearOfEntry: fiscalYearOf(person.enteredOn) === year,
    days: daysCounted(request, law.calendar),
    daysInARow: daysInRun(person, request, law),
    daysInYear: taken(person, kind, year, law) + daysCounted(request, law.calendar, fiscalPeriod(year)),
  }
}

/** Stored leave is judged on top of what was recorded before it. */
const before = (person: Person, leave: LeaveTable): Person => withLeaves(person, ({id}) => id < leave.id)

/** The facts of stored leave, with those of its approval. */
export const storedFactsOf = (person: Person, leave: LeaveTable, law: LeaveLaw): Facts => ({
  ...factsOf(before(person, leave), leave, law),
  ...(leave.signedAs && {signedAs: leave.signedAs}),
  approver: leave.approver,
  approvedOn: leave.state === 'approved' ? leave.decidedOn : null,
})

/** The first day without pay, for the kinds whose pay does not depend on a year's sum. */
export function unpaidFromOf(person: Person, {kind, fromDay, toDay, birthOn}: Request, law: LeaveLaw): Day | null {
  const within = (day: Day) => (day > toDay ? null : day < fromDay ? fromDay : day)
  if (kind === 'child-care') return fromDay
  if (kind === 'maternity' && isEmployee(person))
    return within(addDays(fromDay, law.number('employeePaid', 'maternityDays', fromDay)))
  if (kind === 'paternity' && birthOn)
    return within(addDays(birthOn, law.number('paternity', 'paidWithinDays', fromDay) + 1))
  if (kind !== 'ordination') return null
  const months = law.number('ordination', isEmployee(person) ? 'employeePaidAfterMonths' : 'paidAfterMonths', fromDay)
  const isFirst = !person.leaves.some((leave) => leave.kind === kind && leave.fromDay < fromDay)
  const isPaid = isFirst && addMonths(person.enteredOn, months) <= fromDay
  return within(isPaid ? addDays(fromDay, law.number('ordination', 'paidDays', fromDay)) : fromDay)
}
