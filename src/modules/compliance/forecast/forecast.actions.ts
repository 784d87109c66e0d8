import {transact} from '#core'
import type {RuleSubject} from '#core/rules'
import type {Day} from '#thai'
import {takeTurn} from '../check.store.ts'
import type {Check} from '../check-steps.ts'
import {replaceForecast} from './forecast.store.ts'
import {foresee} from './foresee.ts'

/** Calculates and stores the forecast breaches of a subject up to a date. Pass null as `ids` for all its records. */
export async function storeForecast(check: Check, ruleSubject: RuleSubject, until: Day, ids: string[] | null) {
  for await (const {stretch, breaches} of foresee(check, ruleSubject, until, ids))
    await transact(check.deps, check.caller, async ({db}) => {
      await takeTurn(db)
      await replaceForecast(db, ruleSubject.subject.name, stretch, breaches)
    })
}

/** Updates the stored forecast, if there is one, for the records that a check found changed. */
export async function renewForecast(check: Check, ruleSubject: RuleSubject, ids: string[] | null): Promise<void> {
  const {forecastUntil} = check.before
  if (forecastUntil === null || forecastUntil <= check.asOf) return
  // No progress is reported, because the check has already counted these records.
  const {onProgress: _, ...options} = check.options
  await storeForecast({...check, options, done: {...check.done}}, ruleSubject, forecastUntil, ids)
}
