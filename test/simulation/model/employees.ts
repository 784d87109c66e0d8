// The contracts, vacation and wages of government employees (พนักงานราชการ).
import {addDays, type Day, dayIn} from './days.ts'
import {leaveInYear} from './law.ts'
import type {Duty, Employee} from './records.ts'

/** The highest wage of each group. The program ships none, so these are what the simulated office types. */
export const maxWages = {services: 20_210, administration: 34_700}

export const isEmployedOn = ({enteredOn, leftOn}: Employee, day: Day): boolean =>
  enteredOn <= day && !(leftOn && leftOn <= day)

export const contractEnd = ({contracts}: Employee, day: Day): Day | undefined =>
  contracts.findLast(({from}) => from <= day)?.to

/** A rise is a share of the employee's own wage, rounded up to ten baht, and stops at the group's highest wage. */
export const currentWage = ({firstWage, rates, payGroup}: Employee): number =>
  rates.reduce(
    (wage, rate) => Math.min(maxWages[payGroup], wage + Math.ceil(Math.round((wage * rate) / 100) / 1000) * 10),
    firstWage,
  )

/** At most five days are carried over, and only after a full year of service by 30 September. */
export function employeeVacation(employee: Employee, year: number): {carried: number; left: number} {
  const hasFullYear = employee.enteredOn <= dayIn(year - 1, '10-01')
  const carried = hasFullYear ? Math.min(5, employeeVacation(employee, year - 1).left) : 0
  return {carried, left: 10 + carried - leaveInYear(employee, 'vacation', year)}
}

export const riseDuty = (from: Day): Duty => ({rule: 'civil-service/employee-rise-ordered', dueOn: addDays(from, 90)})
