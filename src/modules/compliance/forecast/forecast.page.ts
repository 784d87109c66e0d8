import type {Deps} from '#core'
import {addDays, type Day, daysBetween} from '#thai'
import type {DayRange} from '../day-choice.ts'
import {canSeeRuleValues, type ResultViewContext} from '../result-view.ts'
import {buildVisibleResultsCondition} from '../visible-results.store.ts'
import {countForecastByRule, listStoredForecast} from './forecast.store.ts'
import {defaultForecastDays, maxForecastDays} from './forecast.ts'

export const forecastDateRange = (today: Day): DayRange => ({
  name: 'until',
  label: 'forecast.field.until',
  usual: addDays(today, defaultForecastDays),
  first: addDays(today, 1),
  last: addDays(today, maxForecastDays),
})

/**
 * Lists the predicted compliance breaches that the user may see. The user must also have access to the values that the
 * rule checks. Otherwise they could count back from the predicted breach date to a restricted date that started the
 * deadline.
 */
export async function listVisibleForecast(deps: Deps, reading: ResultViewContext, today: Day, until: Day) {
  const visible = buildVisibleResultsCondition(
    deps.db,
    deps,
    reading.ability,
    undefined,
    await countForecastByRule(deps.db),
  )
  return (await listStoredForecast(deps.db, visible, today, until)).flatMap((row) => {
    const rule = reading.catalogue.rules.get(row.ruleId)
    return rule && canSeeRuleValues(reading, rule, row) ? {...row, rule} : []
  })
}

type Row = Awaited<ReturnType<typeof listVisibleForecast>>[number]

/** Counts the forecast breaches in each week. The first week begins tomorrow. */
export function countForecastByWeek(rows: readonly Row[], today: Day, until: Day) {
  const weekOf = (day: Day) => Math.floor((daysBetween(today, day) - 1) / 7)
  const weeks = Map.groupBy(rows, ({breachedOn}) => weekOf(breachedOn))
  return Array.from({length: weekOf(until) + 1}, (_, at) => ({
    day: addDays(today, 1 + 7 * at),
    count: weeks.get(at)?.length ?? 0,
  }))
}
