import {type Reader, type RecordedEvent, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {loadProbationAndAbsenceHistory} from '../official/rule-subject/rule-subject.past.store.ts'
import {readProbationEvaluations} from './evaluation.store.ts'
import {listProbations, type Probation, type Probationer} from './history.ts'

const resultActions = ['probation-passed', 'probation-failed'] as const

/** Reads the running and ended probations of some officials, without checking any permission. */
export async function readProbations(db: Reader, rows: readonly Probationer[]): Promise<Map<string, Probation[]>> {
  const ids = pluckIds(rows)
  const past = await loadProbationAndAbsenceHistory(db, ids)
  const dated = Map.groupBy(await readProbationEvaluations(db, ids), ({officialId}) => officialId)
  const orders = Map.groupBy(await readProbationResultOrders(db, ids), ({officialId}) => officialId)
  return new Map(
    rows.map((row) => [
      row.id,
      listProbations(row, past.get(row.id) ?? [], dated.get(row.id) ?? [], orders.get(row.id) ?? []),
    ]),
  )
}

/**
 * Given events that changed personnel orders, lists the officials whose probation result is in one of those orders.
 * These officials are affected, because the order's date may have been corrected.
 */
export async function listOfficialsInProbationOrders(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const lines = await readInBatches(new Set(events.map(({subjectId}) => subjectId)), (ids) =>
    db
      .selectFrom('personnelOrderLine')
      .select('officialId')
      .where('orderId', 'in', ids)
      .where('action', 'in', resultActions),
  )
  return lines.map(({officialId}) => officialId)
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
