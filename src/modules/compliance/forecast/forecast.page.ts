import type {Deps} from '#core'
import {outcomeName} from '#core/rules/engine'
import {addDays, type Day, daysBetween} from '#thai'
import {paths} from '../addresses.ts'
import {breachTitleOf, doubtOf, type Reading, recordHref, seesValues} from '../reading.ts'
import {visibleResults} from '../visible-results.store.ts'
import {forecastByRule, storedForecast} from './forecast.store.ts'

/**
 * Lists the forecast breaches that the user may see. The user must be allowed to see the rule's values, because a
 * breach date reveals the date from which it is counted.
 */
export async function knownForecast(deps: Deps, reading: Reading, today: Day, until: Day) {
  const visible = visibleResults(deps.db, deps, reading.ability, undefined, await forecastByRule(deps.db))
  return (await storedForecast(deps.db, visible, today, until)).flatMap((row) => {
    const rule = reading.catalogue.rules.get(row.ruleId)
    return rule && seesValues(reading, rule, row) ? {...row, rule} : []
  })
}

type Row = Awaited<ReturnType<typeof knownForecast>>[number]

/** Counts the forecast breaches in each week. The first week begins tomorrow. */
export function byWeek(rows: readonly Row[], today: Day, until: Day) {
  const weekOf = (day: Day) => Math.floor((daysBetween(today, day) - 1) / 7)
  const weeks = Map.groupBy(rows, ({breachedOn}) => weekOf(breachedOn))
  return Array.from({length: weekOf(until) + 1}, (_, at) => ({
    day: addDays(today, 1 + 7 * at),
    count: weeks.get(at)?.length ?? 0,
  }))
}

export function forecastItem(reading: Reading, row: Row) {
  const {rule, subject, subjectId, label, breachedOn, unitName} = row
  return {
    rule: rule.id,
    ...{subject, subjectId, breachedOn, label, unitName},
    href: row.resultId ? paths.result(row.resultId) : (recordHref(reading, row) ?? paths.rule(rule.id)),
    outcomeName: outcomeName('breached', row.missed),
    title: rule.title[reading.lang],
    heading: breachTitleOf(rule, reading),
    remedy: rule.remedy[reading.lang],
    doubt: doubtOf(rule, reading.t),
  }
}
