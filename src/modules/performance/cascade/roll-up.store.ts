import {type Ability, type Reader, visible} from '#core'
import {type Carrier, nearest} from './roll-up.ts'

/** For each indicator of an agreement, who carries it and what they sent for a period, as far as the reader may see. */
export async function carriersOf(
  db: Reader,
  ability: Ability,
  agreementId: string,
  period: number,
): Promise<Map<string, Carrier[]>> {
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
    .select(['parent.id as parentId', 'indicator.weight', 'indicator.measure', 'indicator.direction'])
    .select(['agreement.level', 'agreement.officialId', 'agreement.makerName', 'unit.name as unitName'])
    .select(['result.id as resultId', 'result.value', 'result.numerator', 'result.denominator'])
    .where('parent.agreementId', '=', agreementId)
    .where('indicator.weight', '>', 0)
    .where('agreement.state', 'in', ['signed', 'half-signed'])
    .where(visible(ability, 'read', 'Agreement', 'agreement'))
    .orderBy('agreement.id')
    .execute()
  const carriers = rows.map(({officialId, makerName, unitName, resultId, ...row}) => ({
    ...row,
    name: officialId === null ? unitName : makerName,
    isSent: resultId !== null,
  }))
  return new Map([...Map.groupBy(carriers, ({parentId}) => parentId)].map(([id, all]) => [id, nearest(all)]))
}
