import {formatBaht, formatDay, isDay, type Lang} from '#thai'
import type {Value} from './import.ts'

/** A value as plain text: days as `YYYY-MM-DD`, pay in baht without commas, null for empty. */
export const plain = (field: string, value: Value): string | null =>
  value === null ? null : field === 'salary' ? bahtOf(Number(value)) : String(value)

const bahtOf = (satang: number): string => (satang % 100 === 0 ? String(satang / 100) : (satang / 100).toFixed(2))

export function valueText(field: string, value: Value, lang: Lang): string | null {
  if (value === null) return null
  if (field === 'salary') return formatBaht(Number(value))
  return typeof value === 'string' && isDay(value) ? formatDay(value, lang, 'short') : String(value)
}
