// The office's annual calendar of who does what in each month. The entries come from a data file, versioned by fiscal
// year.

import type {Deps} from '#core'
import year from '#rules/parameters/office-year.json' with {type: 'json'}
import {addMonths, type Day, fiscalYearOf, fiscalYearStart, formatMonth, type Lang, monthOf} from '#thai'
import type {Panel} from '#web'
import {dutyCalendarPath} from '../tabs.ts'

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

export async function calendarPanel({clock}: Deps, _caller: unknown, lang: Lang): Promise<Panel[]> {
  const fiscalYear = fiscalYearOf(clock.today())
  const model = {
    year: fiscalYear,
    months: buildOfficeCalendarMonths(fiscalYear, clock.today(), lang),
    href: dutyCalendarPath,
  }
  return [{view: 'duties/first-page', model}]
}
