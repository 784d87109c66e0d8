import {buddhistEraYearOffset} from './day.ts'
import {englishMonths, englishMonthsShort, thaiMonths, thaiMonthsShort} from './months.ts'

const thaiNames: readonly string[] = [...thaiMonths, ...thaiMonthsShort]
const englishNames = [...englishMonths, ...englishMonthsShort]

/** Translates what `formatDay` or `formatMonth` wrote in Thai. Returns null for any other text. */
export function translateThaiDate(text: string): string | null {
  const [, day = '', name = '', year] = /^(\d\d? )?(\S+) (?:พ\.ศ\. )?(\d{4})$/.exec(text) ?? []
  const month = englishNames[thaiNames.indexOf(name)]
  return month ? `${day}${month} ${Number(year) - buddhistEraYearOffset}` : null
}
