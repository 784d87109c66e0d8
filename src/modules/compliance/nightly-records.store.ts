// Selects the records that the nightly check and the forecast cover, for record types that pile up over the years.
import type {RuleSubject} from '#core/rules'
import {addDays} from '#thai'
import type {CheckContext} from './check-steps.ts'
import {dailyRecheckSentinelDate} from './recheck-date.ts'

/** All records whose ID is above `recentAfterId`, and the older records in `olderIds`. */
export type NightlyRecords = {recentAfterId: string; olderIds: string[]}

/**
 * Selects the recent records, the older records whose turn it is, and every older record whose result or facts can
 * still change with time.
 * @returns null if all records must be covered
 */
export async function selectNightlyRecords(
  {deps: {db}, options: {rotation}, before}: CheckContext,
  {subject, accumulates, turningDays}: RuleSubject,
): Promise<NightlyRecords | null> {
  if (!rotation || !accumulates || before.asOf === null) return null
  const changeDates = (await turningDays?.(db, addDays(before.asOf, -1), null)) ?? []
  if (changeDates.some(({id}) => id === null)) return null
  const {recentAfterId, idSuffix} = rotation
  const olderIn = (table: 'ruleResult' | 'ruleForecast') =>
    db.selectFrom(table).select('subjectId').where('subject', '=', subject.name).where('subjectId', '<=', recentAfterId)
  const waiting = db
    .selectFrom('ruleResult')
    .select(['subject', 'subjectId'])
    .where('againOn', '>=', dailyRecheckSentinelDate)
  const rows = [
    ...(await olderIn('ruleResult').where('subjectId', 'like', `%${idSuffix}`).distinct().execute()),
    ...(await olderIn('ruleForecast').execute()),
    ...(await waiting.execute()).filter((row) => row.subject === subject.name),
  ]
  const ids = new Set([...rows.map(({subjectId}) => subjectId), ...changeDates.flatMap(({id}) => id ?? [])])
  return {recentAfterId, olderIds: [...ids].filter((id) => id <= recentAfterId).sort()}
}
