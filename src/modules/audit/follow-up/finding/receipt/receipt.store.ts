import {type Reader, readInBatches, withEvents} from '#core'
import type {FindingReceiptTable} from '../tables.ts'

export const findingReceipts = withEvents('findingReceipt', {
  subject: 'Finding',
  of: 'findingId',
  event: 'audit.finding',
  as: {receivedOn: 'receiptOn', amount: 'receiptAmount', reference: 'receiptNumber'},
  known: ['receivedOn'],
  unlogged: ['followUpId'],
})

/** Loads the receipts of each finding in date order. */
export async function loadReceiptsByFinding(db: Reader, findingIds: readonly string[]) {
  const ordered = db.selectFrom('findingReceipt').selectAll().orderBy('receivedOn').orderBy('id')
  const rows = await readInBatches(findingIds, (ids) => ordered.where('findingId', 'in', ids))
  return Map.groupBy(rows, ({findingId}) => findingId)
}

export const listFindingReceipts = async (db: Reader, findingId: string): Promise<FindingReceiptTable[]> =>
  (await loadReceiptsByFinding(db, [findingId])).get(findingId) ?? []
