// The results of the rules in the example province.

import type {Deps} from '#core'
import {clockAt} from '#lib'
import {checkAll} from '#modules/compliance'
import {makeForecast} from '#modules/compliance/forecast/make-forecast.ts'
import {addDays, fiscalYearEnd, fiscalYearOf} from '#thai'
import {followUp} from './follow-up.ts'
import {draftOwnRule} from './own-rule.ts'

const weeksChecked = 13

/** Checks once a week for three months, and the ends of earlier years, so that the demo has a past to look back on. */
export async function demo(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  for (let weeksAgo = weeksChecked; weeksAgo > 0; weeksAgo -= 1) {
    const day = addDays(today, -7 * weeksAgo)
    await checkAll({...deps, clock: clockAt(day, `${day}T01:00:00.000Z`)})
  }
  await checkAll(deps, {full: true})
  const year = fiscalYearOf(today)
  for (const before of [year - 2, year - 1]) await checkAll(deps, {asOf: fiscalYearEnd(before)})
  await followUp(deps)
  await makeForecast(deps)
  await draftOwnRule(deps)
}
