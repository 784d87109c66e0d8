import {formatBaht, formatDay, isDay, type Lang} from '#thai'
import type {ImportValue} from './import.ts'

/** A value as plain text: days as `YYYY-MM-DD`, pay in baht without commas, null for empty. */
export const importValueToPlainText = (field: string, value: ImportValue): string | null =>
  value === null ? null : field === 'salary' ? bahtOf(Number(value)) : String(value)

const bahtOf = (satang: number): string => (satang % 100 === 0 ? String(satang / 100) : (satang / 100).toFixed(2))

export function formatImportValue(field: string, value: ImportValue, lang: Lang): string | null {
  if (value === null) return null
  if (field === 'salary') return formatBaht(Number(value))
  return typeof value === 'string' && isDay(value) ? formatDay(value, lang, 'short') : String(value)
}
