// Describes how a leave request affects the official's pay, their other leave and their agency's totals.
import type {Message} from '#lib'
import {fiscalYearOf} from '#thai'
import {balanceOf, isInTotals, limitOf, type Request, unpaidFromOf} from './balance.ts'
import {daysCounted, firstHalf, withGaps} from './days.ts'
import type {LeaveLaw} from './law.ts'
import {fiscalPeriod, halfYearsOf} from './leave.ts'
import {halfYearOfPerson, type Person} from './person.ts'
import type {LeaveTable} from './tables.ts'

const yearsOf = ({fromDay, toDay}: Request) => [...new Set([fromDay, toDay].map(fiscalYearOf))]

export function unpaidDays(person: Person, request: Request, law: LeaveLaw): Message[] {
  const from = unpaidFromOf(person, request, law)
  if (from)
    return [
      {
        key: 'leave.count.unpaidFrom',
        values: {from, days: daysCounted(request, law.calendar, {from, to: request.toDay})},
      },
    ]
  const kind = limitOf(request.kind)
  if (!isInTotals(kind)) return []
  return yearsOf(request).flatMap((year) => {
    const days = daysCounted(request, law.calendar, fiscalPeriod(year)) - balanceOf(person, kind, year, law).left
    return days > 0 ? {key: 'leave.count.unpaid', values: {days, year}} : []
  })
}

export const contradictionsIn = (person: Person, year: number, {calendar}: LeaveLaw) =>
  halfYearsOf(year).flatMap((half) =>
    (halfYearOfPerson(person, half, calendar).contradictions ?? []).map((each) => ({
      key: 'leaveTotal.contradiction',
      values: {...half, ...each},
    })),
  )

/**
 * Lists warnings about what approving a request would cause: a split vacation, an overdrawn balance or a contradiction
 * with the agency's totals. `person` must not include the request yet.
 */
export function effectsOf(person: Person, request: Request, law: LeaveLaw): Message[] {
  const added = {...request, state: 'approved', unpaidFrom: unpaidFromOf(person, request, law)} as LeaveTable
  const all = [...person.leaves, added].sort((one, other) => firstHalf(one) - firstHalf(other))
  const after = {...person, leaves: all.map((leave) => withGaps(leave, all))}
  const vacations = all.filter(({kind}) => kind === 'vacation')
  const splits = vacations
    .filter((leave) => withGaps(leave, leave === added ? all : [added]).gaps.length > 0)
    .map(({fromDay, toDay}) => ({key: 'leave.count.splits', values: {from: fromDay, to: toDay}}))
  const overdrawn = [...new Set(vacations.map(({fromDay}) => fiscalYearOf(fromDay)))].flatMap((year) => {
    const {used, days} = balanceOf(after, 'vacation', year, law)
    const isWorse = used > days && days < balanceOf(person, 'vacation', year, law).days
    return isWorse ? {key: 'leave.count.overdraws', values: {year, used, days}} : []
  })
  const contradictions = yearsOf(request).flatMap((year) => {
    const known = contradictionsIn(person, year, law).map((each) => JSON.stringify(each))
    return contradictionsIn(after, year, law).filter((each) => !known.includes(JSON.stringify(each)))
  })
  return [...splits, ...overdrawn, ...contradictions]
}
