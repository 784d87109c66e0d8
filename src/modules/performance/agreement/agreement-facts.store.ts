import {sql} from 'kysely'
import {inBatches, type Reader} from '#core'
import type {IndicatorTable} from '../tables.ts'
import type {NamedAgreement} from './agreement.store.ts'

/**
 * The agreements that a check goes through. Left out are cancelled ones, drafts before their fiscal year begins and,
 * when checking for another day, agreements of later years.
 */
export function agreementsToJudge(
  db: Reader,
  which: {ids: string[]} | {after: string | null; limit: number},
  {begun, past}: {begun: number; past: boolean},
): Promise<NamedAgreement[]> {
  const rows = db
    .selectFrom('agreement')
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .selectAll('agreement')
    .select('unit.name as unitName')
    .where('agreement.state', '<>', 'cancelled')
    .where((where) =>
      where.or([
        where('agreement.fiscalYear', '<=', begun),
        ...(past ? [] : [where('agreement.state', '<>', 'draft')]),
      ]),
    )
    .orderBy('agreement.id')
  if ('ids' in which) return rows.where('agreement.id', 'in', which.ids).execute()
  const {after, limit} = which
  return (after === null ? rows : rows.where('agreement.id', '>', after)).limit(sql.lit(limit)).execute()
}

export async function indicatorsToJudge(db: Reader, agreementIds: string[]) {
  const found: Pick<IndicatorTable, 'agreementId' | 'weight' | 'direction' | 'targets'>[] = []
  await inBatches(agreementIds, async (ids) => {
    const rows = await db
      .selectFrom('indicator')
      .select(['agreementId', 'weight', 'direction', 'targets'])
      .where('agreementId', 'in', ids)
      .where('weight', '>', 0)
      .execute()
    found.push(...rows)
  })
  return Map.groupBy(found, ({agreementId}) => agreementId)
}
