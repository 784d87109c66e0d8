import type {Rule} from '#core/rules'
import {fingerprintOf, type OfficeParameter, type Period, periodsOf} from '#core/rules/engine'
import {addDays, type Calendar, type Day} from '#thai'

/** The periods of each rule with the office's numbers, by rule id. */
export const periodsByRule = (rules: readonly Rule[], numbers: readonly OfficeParameter[]): Map<string, Period[]> =>
  new Map(rules.map((rule) => [rule.id, periodsOf(rule, numbers)]))

/** Raised when results store more than before, so that the first check after an upgrade fills them all. */
const resultFormat = 3

/**
 * A fingerprint for each rule of everything its results depend on besides the facts: its periods, the holidays, what
 * tells a missed result from a breach, and `office`: the settings that decide what is judged.
 */
export function lawOf(
  rules: readonly Rule[],
  periods: ReadonlyMap<string, readonly Period[]>,
  calendar: Calendar,
  office: object,
): Record<string, string> {
  const holidays = holidaysOf(calendar)
  const law = rules.map(({id, severity, citation: {certainty, numbers}, sentences, lapses}) => {
    const dated = periods.get(id)?.map(({from, to, fingerprint}) => ({from, to, fingerprint}))
    return [
      id,
      fingerprintOf({
        resultFormat,
        dated,
        holidays,
        office,
        severity,
        certainty,
        numbers,
        lapses,
        breached: sentences.breached,
      }),
    ]
  })
  return Object.fromEntries(law)
}

const firstYear = 1990
const lastYear = 2100

/** All holidays of all years with a table, and those years. */
function holidaysOf(calendar: Calendar): (number | Day)[] {
  const found: (number | Day)[] = []
  for (let year = firstYear; year <= lastYear; year++) {
    if (!calendar.covers(`${year}-01-01`)) continue
    found.push(year)
    for (let day = `${year}-01-01`; day.startsWith(String(year)); day = addDays(day, 1))
      if (calendar.holiday(day) !== null) found.push(day)
  }
  return found
}
