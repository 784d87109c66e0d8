// When an amount of monthly pay is more likely mistyped than true. None of these numbers is the law's: they only ask.
import type {Message} from '#lib'

/** Half a year's increase stays below this. */
const usualPercent = 10

/** In satang. A digit too few or too many takes any civil servant's salary out of this range. */
const usualPay = {from: 800_000, to: 8_000_000}

/** `before`: what held on the eve of its day, if that is known. */
export function implausibleSalary(salary: number | null, before?: number | null): Message | null {
  if (typeof salary !== 'number') return null
  if (!before)
    return salary < usualPay.from || salary > usualPay.to ? {key: 'workbook.salary.outOfRange', values: {salary}} : null
  const percent = Math.round((Math.abs(salary - before) * 100) / before)
  return percent > usualPercent ? {key: 'workbook.salary.largeStep', values: {salary, before, percent}} : null
}
