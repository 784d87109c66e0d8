import {transact} from '#core'
import type {RuleSubject} from '#core/rules'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {acquireCheckLock} from '../check.store.ts'
import {type CheckContext, isCheckAborted} from '../check-steps.ts'
import {deleteStaleForecastMarks, listStaleForecastMarks, replaceForecast} from './forecast.store.ts'
import {type ForecastRecords, predictBreaches} from './predict-breaches.ts'

/** Predicts the breaches that some records of one type will have by the date `until`, and stores them. */
export async function storeForecast(check: CheckContext, ruleSubject: RuleSubject, until: Day, which: ForecastRecords) {
  for await (const {stretch, breaches} of predictBreaches(check, ruleSubject, until, which))
    await transact(check.deps, check.caller, async ({db}) => {
      await acquireCheckLock(db)
      await replaceForecast(db, ruleSubject.subject.name, stretch, breaches)
    })
}

export const isForecastStored = ({before, asOf}: CheckContext): boolean => (before.forecastUntil ?? '') > asOf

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
  if (forecastUntil === null || !isForecastStored(check)) return
  // No progress is reported, because the check has already counted these records.
  const {onProgress: _, ...options} = check.options
  await storeForecast(
    {...check, options, done: {...check.done}},
    ruleSubject,
    forecastUntil,
    ids ? {ids} : {after: null},
  )
}

/** Recalculates the forecast of the records that are marked as stale, if there are more than `tolerated`. */
export async function refreshStaleForecast(check: CheckContext, tolerated = 0): Promise<void> {
  const marks = await listStaleForecastMarks(check.deps.db, {})
  if (marks.length <= tolerated) return
  for (const ruleSubject of check.subjects) {
    const ids = marks.flatMap(({subject, subjectId}) => (subject === ruleSubject.subject.name ? subjectId : []))
    await refreshForecast(check, ruleSubject, ids)
  }
  if (!isCheckAborted(check))
    await transact(check.deps, check.caller, ({db}) => deleteStaleForecastMarks(db, pluckIds(marks)))
}
