import type {Reader} from '#core'
import {unitNameOn, yearEndOf} from '#modules/personnel'
import {oneUnit, timesOver} from '../decimal.ts'
import {fractionOf} from '../indicator/measurement.ts'
import type {IndicatorTable} from '../tables.ts'
import {type Carrier, nearest} from './roll-up.ts'

/**
 * Returns a result's figures when HR's assessed value replaces the reported value. The denominator is kept and the
 * numerator is recalculated.
 */
function assessedFigures(
  value: number,
  denominator: number | null,
  indicator: Pick<IndicatorTable, 'direction' | 'fraction'>,
) {
  const fraction = fractionOf(indicator)
  if (!fraction || denominator === null) return {value, numerator: null, denominator: null}
  return {value, numerator: timesOver(value, denominator, fraction.multiplier * oneUnit), denominator}
}

/**
 * Loads, by parent indicator ID, the cascaded indicators with their submitted results for a period. No permission
 * filter applies, so that every user gets the same combined figure.
 */
export async function carriersOf(db: Reader, agreementIds: string[], period: number): Promise<Map<string, Carrier[]>> {
  const rows = await db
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
      unitNameOn('unit', yearEndOf('agreement.fiscalYear')).as('unitName'),
    ])
    .select(['result.id as resultId', 'result.score', 'result.value', 'result.numerator', 'result.denominator'])
    .select(['result.assessedValue', 'indicator.fraction'])
    .where('parent.agreementId', 'in', agreementIds)
    .where('indicator.weight', '>', 0)
    .where('agreement.state', 'in', ['signed', 'half-signed'])
    .orderBy('agreement.id')
    .execute()
  const carriers = rows.map(({makerName, unitName, resultId, score, assessedValue, fraction, ...row}) => ({
    ...row,
    ...(assessedValue !== null && assessedFigures(assessedValue, row.denominator, {...row, fraction})),
    name: row.officialId === null ? unitName : makerName,
    isSent: resultId !== null,
    notDue: resultId !== null && score === null,
  }))
  return new Map([...Map.groupBy(carriers, ({parentId}) => parentId)].map(([id, all]) => [id, nearest(all)]))
}
