import type {Rule} from '#core/rules'
import {
  computeJsonFingerprint,
  listRulePeriods,
  type OfficeDefinedParameterValue,
  type RulePeriod,
} from '#core/rules/engine'
import {addDays, type Calendar, type Day} from '#thai'
import manifest from '../../../package.json' with {type: 'json'}

/** Returns each rule's periods of validity with the office-defined values applied, keyed by rule ID. */
export const buildValidityPeriodsByRule = (
  rules: readonly Rule[],
  numbers: readonly OfficeDefinedParameterValue[],
): Map<string, RulePeriod[]> => new Map(rules.map((rule) => [rule.id, listRulePeriods(rule, numbers)]))

/**
 * The version of the stored result format. Increase it when results gain a field, so that the first check after an
 * upgrade recalculates them all.
 */
const resultFormat = 3

/**
 * Whether the stored results were calculated by another release. A release can derive different facts from the same
 * records without changing a rule file, so its first check recalculates every result.
 */
export const isNewRelease = ({before, law}: {before: {law: Record<string, string>}; law: Record<string, string>}) =>
  before.law.release !== law.release

/**
 * Returns a hash for each rule that changes whenever its results must be recalculated even though no record changed.
 * The hash covers the rule's versions and parameters, the holidays, whether the rule is law or only good practice, and
 * the settings in `office` that decide what is checked. The key `release` holds Mukda's version.
 */
export function fingerprintRules(
  rules: readonly Rule[],
  periods: ReadonlyMap<string, readonly RulePeriod[]>,
  calendar: Calendar,
  office: object,
): Record<string, string> {
  const holidays = listYearsAndHolidays(calendar)
  const law = rules.map(({id, severity, citation: {certainty, numbers}, sentences, lapses}) => {
    const dated = periods.get(id)?.map(({from, to, fingerprint}) => ({from, to, fingerprint}))
    return [
      id,
      computeJsonFingerprint({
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
  return {...Object.fromEntries(law), release: manifest.version}
}

const firstYear = 1990
const lastYear = 2100

/** Lists every year that has a holiday table, each followed by its holidays, as input for a fingerprint. */
function listYearsAndHolidays(calendar: Calendar): (number | Day)[] {
  const found: (number | Day)[] = []
  for (let year = firstYear; year <= lastYear; year++) {
    if (!calendar.covers(`${year}-01-01`)) continue
    found.push(year)
    for (let day = `${year}-01-01`; day.startsWith(String(year)); day = addDays(day, 1))
      if (calendar.holiday(day) !== null) found.push(day)
  }
  return found
}
