// Days and instants as people read them: in the Buddhist Era in Thai, in the Common Era in English. Tables instead of
// `Intl`, because every row of a list is formatted here.

import {bangkokDateTime, buddhistEraYearOffset, type Day, getDayOfMonth, monthOf, yearOf} from './day.ts'
import type {Lang} from './lang.ts'
import {englishMonths, englishMonthsShort, thaiMonths, thaiMonthsShort} from './months.ts'

export type DateFormatStyle = 'short' | 'long' | 'numeric'

const months = {
  th: {short: thaiMonthsShort, long: thaiMonths},
  en: {short: englishMonthsShort, long: englishMonths},
}

/**
 * Formats a date in Thai or English. The styles are short (`23 พ.ย. 2569`), long as in official documents (`23
 * พฤศจิกายน พ.ศ. 2569`) and numeric (`23/11/2569`).
 */
export function formatDay(day: Day, lang: Lang, style: DateFormatStyle): string {
  const month = monthOf(day)
  const year = lang === 'th' ? yearOf(day) + buddhistEraYearOffset : yearOf(day)
  if (style === 'numeric') return `${getDayOfMonth(day)}/${month}/${year}`
  const era = lang === 'th' && style === 'long' ? 'พ.ศ. ' : ''
  return `${getDayOfMonth(day)} ${months[lang][style][month - 1]} ${era}${year}`
}

/** An instant (ISO 8601) in Thai local time: `23 พ.ย. 2569 14:05 น.`, `23 Nov 2026 14:05`. */
export function formatInstant(instant: string, lang: Lang): string {
  const local = bangkokDateTime(instant)
  return `${formatDay(local, lang, 'short')} ${local.slice(11)}${lang === 'th' ? ' น.' : ''}`
}

/** The month of a day (or of `YYYY-MM`): `พฤศจิกายน 2569`, `November 2026`; short `พ.ย. 2569`, `Nov 2026`. */
export function formatMonth(day: string, lang: Lang, style: 'short' | 'long' = 'long'): string {
  const year = lang === 'th' ? yearOf(day) + buddhistEraYearOffset : yearOf(day)
  return `${months[lang][style][monthOf(day) - 1]} ${year}`
}

/**
 * Formats a Buddhist Era year: `2570` in Thai, `2027` in English. The long style, `2027 (2570)`, is for a year that
 * also appears in document numbers.
 */
export function formatYear(year: number, lang: Lang, style: 'short' | 'long' = 'short'): string {
  if (lang === 'th') return String(year)
  const gregorian = year - buddhistEraYearOffset
  return style === 'long' ? `${gregorian} (${year})` : String(gregorian)
}

/** Formats a fiscal year: `2570` in Thai, `FY 2027 (2570)` in English; short `FY 2027`. */
export const formatFiscalYear = (year: number, lang: Lang, style: 'short' | 'long' = 'long'): string =>
  `${lang === 'th' ? '' : 'FY '}${formatYear(year, lang, style)}`
