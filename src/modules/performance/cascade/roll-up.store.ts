import {cachedQuery, type Reader} from '#core'
import {fiscalYearEndSql, unitNameOn} from '#modules/personnel'
import {indicatorValueScale, multiplyDivideRounded} from '../decimal.ts'
import {parseIndicatorFraction} from '../indicator/measurement.ts'
import type {IndicatorTable} from '../tables.ts'
import {type CascadedResult, filterHighestLevelResults} from './roll-up.ts'

/**
 * HR can override the value that an agency reported for an indicator. If the indicator is a ratio, this keeps the
 * reported denominator and recalculates the numerator to match HR's value.
 */
function assessedFigures(
  value: number,
  denominator: number | null,
  indicator: Pick<IndicatorTable, 'direction' | 'fraction'>,
) {
  const fraction = parseIndicatorFraction(indicator)
  if (!fraction || denominator === null) return {value, numerator: null, denominator: null}
  return {
    value,
    numerator: multiplyDivideRounded(value, denominator, fraction.multiplier * indicatorValueScale),
    denominator,
  }
}

const queryCascadedResults = cachedQuery(
  (db: Reader, {agreementIds, period}: {agreementIds: string[]; period: number}) =>
    db
      .selectFrom('indicator as parent')
      .innerJoin('indicator', 'indicator.parentId', 'parent.id')
      .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
      .innerJoin('unit', 'unit.id', 'agreement.unitId')
      .leftJoin('agreementReport as report', (join) =>
        join
          .onRef('report.agreementId', '=', 'agreement.id')
          .on('report.period', '=', period)
          .on('report.sentOn', 'is not', null),
      )
      .leftJoin('indicatorResult as result', (join) =>
        join.onRef('result.indicatorId', '=', 'indicator.id').onRef('result.period', '=', 'report.period'),
      )
      .select(['parent.id as parentId', 'indicator.id', 'indicator.weight', 'indicator.measure', 'indicator.direction'])
      .select([
        'agreement.level',
        'agreement.unitId',
        'agreement.officialId',
        'agreement.makerName',
        unitNameOn('unit', fiscalYearEndSql('agreement.fiscalYear')).as('unitName'),
      ])
      .select(['result.id as resultId', 'result.score', 'result.value', 'result.numerator', 'result.denominator'])
      .select(['result.assessedValue', 'indicator.fraction'])
      .where('parent.agreementId', 'in', agreementIds)
      .where('indicator.weight', '>', 0)
      .where('agreement.state', 'in', ['signed', 'half-signed'])
      .orderBy('agreement.id'),
)

/**
 * Loads, by parent indicator ID, the cascaded indicators with their submitted results for a period. No permission
 * filter applies, so that every user gets the same combined figure.
 */
export async function loadCascadedResults(
  db: Reader,
  agreementIds: string[],
  period: number,
): Promise<Map<string, CascadedResult[]>> {
  const rows = await queryCascadedResults(db, {agreementIds, period})
  const carriers = rows.map(({makerName, unitName, resultId, score, assessedValue, fraction, ...row}) => ({
    ...row,
    ...(assessedValue !== null && assessedFigures(assessedValue, row.denominator, {...row, fraction})),
    name: row.officialId === null ? unitName : makerName,
    isSent: resultId !== null,
    notDue: resultId !== null && score === null,
  }))
  return new Map(
    [...Map.groupBy(carriers, ({parentId}) => parentId)].map(([id, all]) => [id, filterHighestLevelResults(all)]),
  )
}
