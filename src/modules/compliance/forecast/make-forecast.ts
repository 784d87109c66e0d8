import {type Deps, transact} from '#core'
import {addDays, type Day} from '#thai'
import {acquireCheckLock, saveCheckState} from '../check.store.ts'
import {prepareComplianceCheck} from '../check.ts'
import {type CheckOptions, isCheckAborted} from '../check-steps.ts'
import {selectNightlyRecords} from '../nightly-records.store.ts'
import {storeForecast} from './forecast.actions.ts'
import {defaultForecastDays} from './forecast.ts'
import {type PredictedBreach, predictBreaches} from './predict-breaches.ts'

/**
 * The number of extra days that the stored forecast covers beyond the period shown. The forecast then still covers that
 * period if it is a few days old, for example because its job did not run over a weekend.
 */
const spareDays = 3

/**
 * Calculates and stores the forecast that the pages show, unless a forecast made today already covers the requested
 * date.
 */
export async function ensureBreachForecastStored(
  deps: Deps,
  wanted: Day | null = null,
  options: CheckOptions = {},
): Promise<void> {
  const check = await prepareComplianceCheck(deps, options)
  const {asOf, before} = check
  const usual = addDays(asOf, defaultForecastDays + spareDays)
  const until = wanted !== null && wanted > usual ? wanted : usual
  if (before.forecastOn === asOf && until <= (before.forecastUntil ?? '')) return
  for (const ruleSubject of check.subjects) {
    const tonight = await selectNightlyRecords(check, ruleSubject)
    await storeForecast(check, ruleSubject, until, {after: tonight?.recentAfterId ?? null})
    if (tonight) await storeForecast(check, ruleSubject, until, {ids: tonight.olderIds})
  }
  if (isCheckAborted(check)) return
  await transact(deps, check.caller, async ({db}) => {
    await acquireCheckLock(db)
    await saveCheckState(db, {forecastOn: asOf, forecastUntil: until})
  })
}

/** Calculates a forecast from any date without storing it. Like the report of a check, it omits secret records. */
export async function calculateBreachForecast(
  deps: Deps,
  until: Day,
  options: CheckOptions = {},
): Promise<PredictedBreach[]> {
  const check = await prepareComplianceCheck(deps, options)
  const all: PredictedBreach[] = []
  for (const ruleSubject of check.subjects.filter(({secret}) => !secret))
    for await (const {breaches} of predictBreaches(check, ruleSubject, until)) all.push(...breaches)
  return all.sort((one, other) => one.breachedOn.localeCompare(other.breachedOn))
}
