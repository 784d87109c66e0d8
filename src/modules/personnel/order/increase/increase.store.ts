import type {Reader} from '#core'
import {listOrderLines} from '../order.store.ts'
import type {OrderTable} from '../tables.ts'
import {parseSalaryIncreaseTerms} from './increase.ts'

type Draft = Pick<OrderTable, 'kind' | 'effectiveOn' | 'correctsOrderId'> & {poolId: string; salaryRoundId: string}

/**
 * Finds the order that a salary round's new draft replaces: the round's latest discarded or rejected order that names
 * any of the same officials.
 */
export async function findReplacedSalaryOrder(db: Reader, draft: Draft, officialIds: ReadonlySet<string>) {
  const earlier = await db
    .selectFrom('personnelOrder')
    .selectAll()
    .where('salaryRoundId', '=', draft.salaryRoundId)
    .where('kind', '=', draft.kind)
    .where('state', 'in', ['discarded', 'rejected'])
    .where('effectiveOn', '=', draft.effectiveOn)
    .orderBy('id', 'desc')
    .execute()
  for (const order of earlier) {
    if (order.correctsOrderId !== draft.correctsOrderId || parseSalaryIncreaseTerms(order)?.poolId !== draft.poolId)
      continue
    if ((await listOrderLines(db, order.id)).some(({officialId}) => officialIds.has(officialId))) return order
  }
  return undefined
}
