import {transact} from '#core'
import type {RuleSubject} from '#core/rules'
import type {Day} from '#thai'
import {takeTurn} from '../check.store.ts'
import type {Check} from '../check-steps.ts'
import {replaceForecast} from './forecast.store.ts'
import {foresee} from './foresee.ts'

/** `ids` null: all records of the subject. */
export async function storeForecast(check: Check, ruleSubject: RuleSubject, until: Day, ids: string[] | null) {
  for await (const {stretch, breaches} of foresee(check, ruleSubject, until, ids))
    await transact(check.deps, check.caller, async ({db}) => {
      await takeTurn(db)
      await replaceForecast(db, ruleSubject.subject.name, stretch, breaches)
    })
}

/** Lets the stored forecast, if there is one, follow what a check found changed. */
export async function renewForecast(check: Check, ruleSubject: RuleSubject, ids: string[] | null): Promise<void> {
  const {forecastUntil} = check.before
  if (forecastUntil === null || forecastUntil <= check.asOf) return
  // these records are in the check's progress already
  const {onProgress: _, ...options} = check.options
  await storeForecast({...check, options, done: {...check.done}}, ruleSubject, forecastUntil, ids)
}
