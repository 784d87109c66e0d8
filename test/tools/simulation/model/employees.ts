// The contracts, vacation and wages of government employees (พนักงานราชการ).
import {addDays, type Day, dayInFiscalYear} from './days.ts'
import {countLeaveDaysInYear} from './law.ts'
import type {Employee, ExpectedLegalDuty} from './records.ts'

/** The maximum wage of each pay group. Mukda has no defaults for these, so the simulated office enters them. */
export const maxWages = {services: 20_210, administration: 34_700}

export const isEmployedOn = ({enteredOn, leftOn}: Employee, day: Day): boolean =>
  enteredOn <= day && !(leftOn && leftOn <= day)

export const findContractEndDate = ({contracts}: Employee, day: Day): Day | undefined =>
  contracts.findLast(({from}) => from <= day)?.to

/**
 * Calculates the wage after all increases. Each increase is a percentage of the employee's wage, rounded up to ten baht
 * and capped at the group's maximum.
 */
export const currentWage = ({firstWage, rates, payGroup}: Employee): number =>
  rates.reduce(
    (wage, rate) => Math.min(maxWages[payGroup], wage + Math.ceil(Math.round((wage * rate) / 100) / 1000) * 10),
    firstWage,
  )

/**
 * Calculates an employee's vacation days carried into a year and remaining in it. At most five days are carried over,
 * and only after a full year of service by 30 September.
 */
export function calculateEmployeeVacation(employee: Employee, year: number): {carried: number; left: number} {
  const hasFullYear = employee.enteredOn <= dayInFiscalYear(year - 1, '10-01')
  const carried = hasFullYear ? Math.min(5, calculateEmployeeVacation(employee, year - 1).left) : 0
  return {carried, left: 10 + carried - countLeaveDaysInYear(employee, 'vacation', year)}
}

export const buildWageIncreaseDuty = (from: Day): ExpectedLegalDuty => ({
  rule: 'civil-service/employee-rise-ordered',
  dueOn: addDays(from, 90),
})
