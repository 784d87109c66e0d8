// All that is recorded about somebody's leave, and how much of a year that covers.

import type {Database} from '#core'
import type {Problem} from '#lib'
import {addMonths, type Calendar, type Day, fiscalYearOf} from '#thai'
import {problemAt} from '#web/fields'
import {type Break, overlaps} from '../official/tenure/index.ts'
import {type Leave, type Period, type Span, sumOfDays, withGaps} from './days.ts'
import {fromRecords, halfYearLeave} from './half-year.store.ts'
import {halfYearsOf} from './leave.ts'
import type {LeaveTable, LeaveTotalTable} from './tables.ts'

export type Person = {
  id: string
  unitId: string
  name: string
  personnelType: string
  enteredOn: Day
  /** The first day of his unbroken service. */
  servingSince: Day
  hasLeft: boolean
  /** His times out of service, also those to come. */
  breaks: readonly {from: Day | null; backOn: Day | null}[]
  /** His times at other offices. They are service, but only totals tell of their leave. */
  elsewhere?: readonly Break[]
  /** By day, each with the first days of the half-years that its agency has stated to be complete. */
  postings: readonly (Database['officialPosting'] & {complete: readonly Day[]})[]
  /** Of all years, by first day: what is approved or waits. */
  leaves: readonly (LeaveTable & Leave)[]
  totals: readonly LeaveTotalTable[]
}

/** The break that his present service follows. */
export const lastBreak = ({breaks, servingSince}: Person) => breaks.find(({backOn}) => backOn === servingSince)

export const withLeaves = (person: Person, keeps: (leave: LeaveTable) => boolean): Person => ({
  ...person,
  leaves: person.leaves.filter(keeps),
})

/** Without a leave that is being changed, and without the gap that it makes in a vacation. */
export function withoutLeave(person: Person, id: string | undefined): Person {
  const others = person.leaves.filter((leave) => leave.id !== id)
  return {...person, leaves: others.map((leave) => withGaps(leave, others))}
}

export const leavesInYear = ({leaves}: Person, year: number) =>
  leaves.filter(({fromDay, toDay}) => fiscalYearOf(fromDay) <= year && year <= fiscalYearOf(toDay))

export const postingOn = ({postings}: Person, day: Day) =>
  postings.findLast(({validFrom}) => (validFrom ?? '') <= day) ?? postings[0]

/** A decided form stays with the office in which it was signed; one that waits follows him. */
export const unitAtDecision = (person: Person, decidedOn: Day | null): string =>
  (decidedOn && postingOn(person, decidedOn)?.unitId) || person.unitId

export const wasElsewhere = ({elsewhere = []}: Person, period: Period) => overlaps(elsewhere, period)

export function serviceProblems(person: Person, {fromDay, toDay}: Span, field: string): Problem[] {
  if (wasElsewhere(person, {from: fromDay, to: toDay})) return [problemAt(field, 'leave.problem.elsewhere')]
  const out = person.breaks.find(({from, backOn}) =>
    from === null ? !backOn : from <= toDay && (!backOn || fromDay < backOn),
  )
  if (!out) return []
  return [
    out.from
      ? problemAt(field, 'leave.problem.afterLeaving', {day: out.from})
      : problemAt(field, 'leave.problem.leftUndated'),
  ]
}

/** The agency that counts is his at the start of the last month, when the salary round freezes its payroll. */
export const postingIn = (person: Person, {from}: Period) => postingOn(person, addMonths(from, 5))

const isComplete = (person: Person, half: Period) =>
  !wasElsewhere(person, half) && (postingIn(person, half)?.complete.includes(half.from) ?? false)

export const isYearComplete = (person: Person, year: number) =>
  fiscalYearOf(person.enteredOn) <= year &&
  halfYearsOf(year).every((half) => half.to < person.enteredOn || isComplete(person, half))

export const totalIn = ({totals}: Person, {from}: Period) => totals.find(({halfYearFrom}) => halfYearFrom === from)

export function halfYearOfPerson(person: Person, half: Period, calendar: Calendar) {
  const leaves = person.leaves.filter(({state}) => state === 'approved')
  return halfYearLeave({leaves, total: totalIn(person, half), isComplete: isComplete(person, half)}, calendar, half)
}

/** An agency that sends totals keeps its forms on paper, so its statement says nothing of vacation that they omit. */
export const isVacationComplete = (person: Person, year: number) =>
  fiscalYearOf(person.enteredOn) <= year &&
  halfYearsOf(year).every((half) => {
    const total = totalIn(person, half)
    if (half.to < person.enteredOn || (total && total.vacationHalves !== null)) return true
    const hasFigures =
      total && (total.leaveHalves || total.leaveTimes || total.lateTimes || total.unexcusedHalves || total.daysAway)
    return !hasFigures && isComplete(person, half)
  })

export const vacationWithoutForms = (person: Person, year: number, calendar: Calendar): number =>
  halfYearsOf(year).reduce((sum, half) => {
    const sent = (totalIn(person, half)?.vacationHalves ?? 0) / 2
    const forms = person.leaves.filter(({kind}) => kind === 'vacation')
    return sum + (sent && Math.max(0, sent - sumOfDays(forms, calendar, half)))
  }, 0)

/** What a year's totals hold beyond its forms. Nothing tells whether that was sick or personal leave. */
export const daysWithoutForms = (person: Person, year: number, calendar: Calendar): number =>
  halfYearsOf(year).reduce((sum, half) => {
    const sent = (totalIn(person, half)?.leaveHalves ?? 0) / 2
    return sum + Math.max(0, sent - fromRecords(person.leaves, calendar, half).days)
  }, 0)
