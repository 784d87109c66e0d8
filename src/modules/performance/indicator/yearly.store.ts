import type {Reader} from '#core'
import {indicatorValueScale} from '../decimal.ts'
import {fullYearPeriod, parseYearlyTargets} from './measurement.ts'

/**
 * Selects a province's indicators for a fiscal year. An indicator's highest target must be greater than `above` and no
 * greater than `most`.
 */
export type YearlyIndicatorQuery = {unitId: string; fiscalYear: number; above: number; most: number}

/**
 * Lists the performance indicators whose full-year result can be filled in with a score from another module. Only the
 * province's agreements in force are searched. Each indicator comes with its current result.
 */
export async function listYearlyScoreIndicators(db: Reader, {unitId, fiscalYear, above, most}: YearlyIndicatorQuery) {
  const rows = await db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .innerJoin('agreementReport as report', 'report.agreementId', 'agreement.id')
    .leftJoin('indicatorResult as result', (join) =>
      join.onRef('result.indicatorId', '=', 'indicator.id').onRef('result.period', '=', 'report.period'),
    )
    .select(['indicator.id', 'indicator.name', 'indicator.targets', 'result.value', 'result.version', 'report.sentOn'])
    .select(({selectFrom}) =>
      selectFrom('agreementReport as earlier')
        .select(({fn}) => fn.max('earlier.endsOn').as('endsOn'))
        .whereRef('earlier.agreementId', '=', 'agreement.id')
        .where('earlier.period', '<', fullYearPeriod)
        .as('opensAfter'),
    )
    .where('agreement.level', '=', 'province')
    .where('agreement.unitId', '=', unitId)
    .where('agreement.fiscalYear', '=', fiscalYear)
    .where('agreement.state', 'in', ['signed', 'half-signed'])
    .where('report.period', '=', fullYearPeriod)
    .where('indicator.weight', '>', 0)
    .where('indicator.direction', '=', 'rising')
    .orderBy('indicator.number')
    .execute()
  return rows.flatMap(({targets, value, ...row}) => {
    const aims = parseYearlyTargets({targets}).map((target) => target / indicatorValueScale)
    const top = aims.at(-1) ?? 0
    return top > above && top <= most ? [{...row, aims, hundredths: value === null ? null : value / 100}] : []
  })
}
