import {type Deps, transact} from '#core'
import {addDays, type Day} from '#thai'
import {saveCheckState, takeTurn} from '../check.store.ts'
import {openCheck} from '../check.ts'
import {type CheckOptions, stopped} from '../check-steps.ts'
import {storeForecast} from './forecast.actions.ts'
import {usualDays} from './forecast.ts'
import {type Foreseen, foresee} from './foresee.ts'

/** So that the stored forecast still reaches far enough after midnight, or after a weekend without its job. */
const spareDays = 3

/** Stores the forecast that the pages show, unless today's reaches that far already. */
export async function makeForecast(deps: Deps, wanted: Day | null = null, options: CheckOptions = {}): Promise<void> {
  const check = await openCheck(deps, options)
  const {asOf, before} = check
  const usual = addDays(asOf, usualDays + spareDays)
  const until = wanted !== null && wanted > usual ? wanted : usual
  if (before.forecastOn === asOf && until <= (before.forecastUntil ?? '')) return
  for (const ruleSubject of check.subjects) await storeForecast(check, ruleSubject, until, null)
  if (stopped(check)) return
  await transact(deps, check.caller, async ({db}) => {
    await takeTurn(db)
    await saveCheckState(db, {forecastOn: asOf, forecastUntil: until})
  })
}

/** A forecast from any day, which is not stored. Like the report of a check, it leaves secret records out. */
export async function forecastReport(deps: Deps, until: Day, options: CheckOptions = {}): Promise<Foreseen[]> {
  const check = await openCheck(deps, options)
  const all: Foreseen[] = []
  for (const ruleSubject of check.subjects.filter(({secret}) => !secret))
    for await (const {breaches} of foresee(check, ruleSubject, until)) all.push(...breaches)
  return all.sort((one, other) => one.breachedOn.localeCompare(other.breachedOn))
}
