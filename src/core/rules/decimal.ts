// Calculates with decimals without floating-point errors, for money, weights and percentages.

/** A decimal number: `units` divided by ten to the power of `scale`. */
type Decimal = {units: bigint; scale: number}

/** Adds numbers as exact decimals, so that 0.1 + 0.2 is 0.3. */
export function sumDecimals(numbers: readonly number[]): number {
  const decimals = numbers.map(toDecimal)
  const scale = Math.max(0, ...decimals.map((decimal) => decimal.scale))
  const units = decimals.reduce((sum, decimal) => sum + unitsAtScale(decimal, scale), 0n)
  return Number(`${units}e-${scale}`)
}

/**
 * Calculates a percentage of an amount, rounded down to a multiple of `step`: 4 % of 28,455 with a step of 10 is 1,130.
 */
export function percentRoundedDown(amount: number, percent: number, step: number): number {
  const whole = toDecimal(amount)
  const part = toDecimal(percent)
  return Number((whole.units * part.units) / (BigInt(step) * 10n ** BigInt(whole.scale + part.scale + 2))) * step
}

/**
 * Converts a number to an exact decimal, using its shortest string form. For example, 4.48 becomes `{units: 448n,
 * scale: 2}`.
 */
function toDecimal(number: number): Decimal {
  const [mantissa = '', exponent = '0'] = String(number).split('e')
  const [whole = '', fraction = ''] = mantissa.split('.')
  const scale = fraction.length - Number(exponent)
  const units = BigInt(whole + fraction)
  return scale < 0 ? {units: units * 10n ** BigInt(-scale), scale: 0} : {units, scale}
}

const unitsAtScale = (decimal: Decimal, scale: number): bigint => decimal.units * 10n ** BigInt(scale - decimal.scale)
