// Detects a monthly salary that is probably mistyped. The thresholds are not legal limits; they only trigger a
// confirmation question.
import type {Message} from '#lib'

/** The percentage that a half-year's salary increase normally stays below. */
const usualPercent = 10

/**
 * The plausible range of a monthly salary, in satang. A missing or extra digit takes any civil servant's salary out of
 * this range.
 */
const usualPay = {from: 800_000, to: 8_000_000}

/**
 * Returns a warning if a salary looks mistyped, and otherwise null. `before` is the salary on the day before the
 * change, if known.
 */
export function checkSalaryPlausibility(salary: number | null, before?: number | null): Message | null {
  if (typeof salary !== 'number') return null
  if (!before)
    return salary < usualPay.from || salary > usualPay.to ? {key: 'workbook.salary.outOfRange', values: {salary}} : null
  const percent = Math.round((Math.abs(salary - before) * 100) / before)
  return percent > usualPercent ? {key: 'workbook.salary.largeStep', values: {salary, before, percent}} : null
}
