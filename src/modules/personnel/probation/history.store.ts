import {type Reader, readInBatches} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {selectPendingOrderLines} from '../departure/departure.store.ts'
import {loadProbationAndAbsenceHistory} from '../official/rule-subject/rule-subject.past.store.ts'
import {readProbationEvaluations} from './evaluation.store.ts'
import {listProbations, type Probation, type Probationer} from './history.ts'

const resultActions = ['probation-passed', 'probation-failed'] as const

/**
 * Reads the running and ended probations of some officials, without checking any permission. With `futureDay`, the
 * orders that take effect by then count as applied.
 */
export async function readProbations(
  db: Reader,
  rows: readonly Probationer[],
  futureDay: Day | null = null,
): Promise<Map<string, Probation[]>> {
  const ids = pluckIds(rows)
  const past = await loadProbationAndAbsenceHistory(db, ids)
  const dated = Map.groupBy(await readProbationEvaluations(db, ids), ({officialId}) => officialId)
  const pending = futureDay ? await readPendingResults(db, rows, futureDay) : []
  const orders = Map.groupBy([...(await readProbationResultOrders(db, ids)), ...pending], ({officialId}) => officialId)
  return new Map(
    rows.map((row) => [
      row.id,
      listProbations(row, past.get(row.id) ?? [], dated.get(row.id) ?? [], orders.get(row.id) ?? []),
    ]),
  )
}

/** Reads the results that issued orders will give to the running probations by a future date. */
async function readPendingResults(db: Reader, rows: readonly Probationer[], by: Day) {
  const lines = await readInBatches(pluckIds(rows), (ids) =>
    selectPendingOrderLines(db)
      .select('orderedOn')
      .where('officialId', 'in', ids)
      .where('action', 'in', resultActions)
      .where('effectiveOn', '<=', by),
  )
  return lines.map((line) => {
    const onProbationSince = rows.find(({id}) => id === line.officialId)?.onProbationSince
    return {...line, heldBefore: line.action === 'probation-passed' ? JSON.stringify({onProbationSince}) : null}
  })
}

export const readProbationResultOrders = (db: Reader, officialIds: string[]) =>
  readInBatches(officialIds, (ids) =>
    db
      .selectFrom('personnelOrderLine as line')
      .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
      .select(['line.officialId', 'line.action', 'line.heldBefore', 'orderedOn', 'effectiveOn'])
      .where('line.officialId', 'in', ids)
      .where('line.action', 'in', resultActions)
      .where('state', '=', 'applied')
      .orderBy('effectiveOn'),
  )
