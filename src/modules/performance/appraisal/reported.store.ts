// Levels that were reported for agreement indicators, for forms that use the same indicators.

import type {Reader} from '#core'
import {outdatedReports} from '../report/outdated.store.ts'
import type {ShareRead} from './share.page.ts'

/** Scales from 1 to 5 match the levels of a form; results on other scales cannot be used. */
const hundredths = 1000

/**
 * The level of each indicator in the last report that was sent on a period ending in the round, in hundredths. It is
 * null for a result that is outdated, has no data or is not due yet.
 */
export async function reportedLevels(db: Reader, {form, items}: ShareRead) {
  const indicatorIds = ['', ...items.flatMap(({indicatorId}) => indicatorId ?? [])]
  const rows = await db
    .selectFrom('indicatorResult')
    .innerJoin('agreement', 'agreement.id', 'indicatorResult.agreementId')
    .innerJoin('agreementReport as report', 'report.agreementId', 'agreement.id')
    .select(['agreement.id', 'report.period', 'indicatorId', 'value', 'indicatorResult.score'])
    .where('indicatorResult.indicatorId', 'in', indicatorIds)
    .whereRef('report.period', '=', 'indicatorResult.period')
    .where('report.sentOn', 'is not', null)
    .where('report.endsOn', '>=', form.startsOn)
    .where('report.endsOn', '<=', form.endsOn)
    .where('agreement.scale', '=', '1-5')
    .orderBy('indicatorResult.period')
    .execute()
  const outdated = rows.length > 0 ? await outdatedReports(db, rows) : []
  return new Map(
    rows.map(({indicatorId, period, value, score}) => {
      const isOutdated = outdated.some((each) => each.period === period && each.changes.has(indicatorId))
      const level = isOutdated || value === null || score === null ? null : Math.round(score / hundredths)
      return [indicatorId, {level, isOutdated}]
    }),
  )
}
