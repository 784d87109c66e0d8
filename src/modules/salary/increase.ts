// The arithmetic of an increase (SR-03, SR-04, GE-01). Amounts are whole satang and percentages whole hundredths.
import {formatBaht} from '#thai'

export const hundredPercentInBasisPoints = 10_000

export type SalaryIncrease = {percent: number; calculated: number; raised: number; specialPay: number}

export const noIncrease: SalaryIncrease = {percent: 0, calculated: 0, raised: 0, specialPay: 0}

export type IncreaseBasis = {salary: number; base: number; ceiling: number}

/**
 * Calculates a salary increase, rounded up to a multiple of `step` satang and capped at the ceiling. The part above the
 * ceiling becomes special pay.
 */
export function calculateIncrease(
  {salary, base, ceiling}: IncreaseBasis,
  percent: number,
  step: number,
): SalaryIncrease {
  const calculated = Math.round((base * percent) / hundredPercentInBasisPoints)
  const room = Math.max(0, ceiling - salary)
  return {
    percent,
    calculated,
    raised: Math.min(Math.ceil(calculated / step) * step, room),
    specialPay: Math.max(0, calculated - room),
  }
}

/**
 * Returns a percentage of an amount. `percent` is in hundredths of a percent, so 300 means 3%. The result is rounded
 * down, so that a budget never exceeds its percentage.
 */
export const percentOfAmount = (amount: number, percent: number): number =>
  Math.floor((amount * percent) / hundredPercentInBasisPoints)

export const formatHundredthsAsDecimal = (hundredths: number): string => (hundredths / 100).toFixed(2)

export const formatBahtOrNull = (satang: number | null): string | null => (satang === null ? null : formatBaht(satang))
