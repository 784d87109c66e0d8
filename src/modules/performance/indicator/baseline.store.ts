// An indicator's baseline (ข้อมูลพื้นฐาน) is last year's result. It is looked up rather than copied, because the final
// result arrives after the new agreement is drafted.
import {type Ability, type Reader, type Translate, visible} from '#core'
import {pluckIds} from '#lib'
import {normaliseForMatching} from '#lib/tables'
import {listOutdatedReports} from '../report/report.store.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'
import {withAssessedFigures} from './assessment.ts'
import {fullYearPeriod} from './measurement.ts'
import {formatResultWithUnit} from './result.page.ts'

/**
 * Returns the baseline text, by indicator ID, for each indicator that was copied from last year or has the same name as
 * one of last year's indicators.
 */
export async function loadIndicatorBaselines(
  db: Reader,
  {framework, fiscalYear, unitId, officialId}: AgreementTable,
  rows: readonly IndicatorTable[],
  {ability, t}: {ability: Ability; t: Translate},
): Promise<Map<string, string>> {
  const earlier = await db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .selectAll('indicator')
    .select(['agreement.unitId', 'unit.name as unitName'])
    .where('agreement.fiscalYear', '=', fiscalYear - 1)
    .where('agreement.framework', '=', framework)
    .where('agreement.state', '<>', 'cancelled')
    .where(visible(ability, 'read', 'Agreement', 'agreement'))
    .where((is) =>
      is.or([
        is('indicator.id', 'in', ['', ...rows.flatMap(({previousId}) => previousId ?? [])]),
        is('agreement.unitId', '=', unitId).and('agreement.officialId', officialId === null ? 'is' : '=', officialId),
      ]),
    )
    .orderBy('indicator.number')
    .execute()
  if (earlier.length === 0) return new Map()
  const results = await listSubmittedResults(db, pluckIds(earlier))
  const outdated = await listOutdatedReports(
    db,
    earlier.map(({agreementId: id}) => ({id})),
  )
  const lines = new Map<string, string>()
  for (const {id, previousId, name} of rows) {
    const isNamesake = (other: IndicatorTable) => normaliseForMatching(other.name) === normaliseForMatching(name)
    const old = earlier.find((each) => each.id === previousId) ?? earlier.find(isNamesake)
    if (!old) continue
    const result = results.findLast(({indicatorId}) => indicatorId === old.id)
    const value = result
      ? formatResultWithUnit(old, withAssessedFigures(result), t)
      : t('agreement.baseline.unreported')
    const parts = [
      t('agreement.baseline.of', {year: fiscalYear - 1, value}),
      result && result.period < fullYearPeriod && t('agreement.baseline.interim', {months: result.period}),
      outdated.some(({period, changes}) => period === result?.period && changes.has(old.id)) &&
        t('agreement.outdated.badge'),
      !isNamesake(old) && t('agreement.baseline.formerName', {name: old.name}),
      old.unitId !== unitId && old.unitName,
    ]
    lines.set(id, parts.filter(Boolean).join(' · '))
  }
  return lines
}

const listSubmittedResults = (db: Reader, indicatorIds: string[]) =>
  db
    .selectFrom('indicatorResult as result')
    .innerJoin('agreementReport as report', (join) =>
      join.onRef('report.agreementId', '=', 'result.agreementId').onRef('report.period', '=', 'result.period'),
    )
    .selectAll('result')
    .where('result.indicatorId', 'in', indicatorIds)
    .where('report.sentOn', 'is not', null)
    .orderBy('result.period')
    .execute()
