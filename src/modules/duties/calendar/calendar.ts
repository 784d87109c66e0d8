// The office's annual calendar of who does what in each month. The entries come from a data file, versioned by fiscal
// year.

import year from '#rules/parameters/office-year.json' with {type: 'json'}
import {addMonths, type Day, fiscalYearStart, formatMonth, type Lang, monthOf} from '#thai'

export function buildOfficeCalendarMonths(fiscalYear: number, today: Day, lang: Lang) {
  const {entries = []} = year.versions.findLast(({from}) => from <= fiscalYear) ?? year.versions[0] ?? {}
  return Array.from({length: 12}, (_, at) => addMonths(fiscalYearStart(fiscalYear), at)).map((first) => ({
    month: first.slice(0, 7),
    name: formatMonth(first, lang),
    current: today.startsWith(first.slice(0, 7)),
    entries: entries
      .filter(({months}) => months.includes(monthOf(first)))
      .map(({who, what}) => ({who: who[lang], what: what[lang]})),
  }))
}
