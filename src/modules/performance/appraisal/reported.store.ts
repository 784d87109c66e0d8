// Levels that were reported for agreement indicators, for forms that use the same indicators.
import type {Reader} from '#core'

/** Scales from 1 to 5 match the levels of a form; results on other scales cannot be used. */
const hundredths = 1000

/**
 * The latest reported level of each indicator, in hundredths. Indicators without data or on another scale are left out.
 */
export async function reportedLevels(db: Reader, indicatorIds: readonly string[]): Promise<Map<string, number>> {
  if (indicatorIds.length === 0) return new Map()
  const rows = await db
    .selectFrom('indicatorResult')
    .innerJoin('agreement', 'agreement.id', 'indicatorResult.agreementId')
    .select(['indicatorResult.indicatorId', 'indicatorResult.score'])
    .where('indicatorResult.indicatorId', 'in', indicatorIds)
    .where('indicatorResult.value', 'is not', null)
    .where('agreement.scale', '=', '1-5')
    .orderBy('indicatorResult.period')
    .execute()
  return new Map(rows.map(({indicatorId, score}) => [indicatorId, Math.round(score / hundredths)]))
}
