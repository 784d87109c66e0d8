import {transact} from '#core'
import type {RuleSubject} from '#core/rules'
import type {Day} from '#thai'
import {acquireCheckLock} from '../check.store.ts'
import type {CheckContext} from '../check-steps.ts'
import {replaceForecast} from './forecast.store.ts'
import {type ForecastRecords, predictBreaches} from './predict-breaches.ts'

/** Predicts the breaches that some records of one type will have by the date `until`, and stores them. */
export async function storeForecast(check: CheckContext, ruleSubject: RuleSubject, until: Day, which: ForecastRecords) {
  for await (const {stretch, breaches} of predictBreaches(check, ruleSubject, until, which))
    await transact(check.deps, check.caller, async ({db}) => {
      await acquireCheckLock(db)
      await replaceForecast(db, ruleSubject.subject.name, stretch, breaches)
    })
}

/**
 * Recalculates the predicted breaches of some records, or of all records of the type if `ids` is null. Does nothing if
 * no current forecast is stored.
 */
export async function refreshForecast(
  check: CheckContext,
  ruleSubject: RuleSubject,
  ids: string[] | null,
): Promise<void> {
  const {forecastUntil} = check.before
  if (forecastUntil === null || forecastUntil <= check.asOf) return
  // No progress is reported, because the check has already counted these records.
  const {onProgress: _, ...options} = check.options
  await storeForecast(
    {...check, options, done: {...check.done}},
    ruleSubject,
    forecastUntil,
    ids ? {ids} : {after: null},
  )
}
