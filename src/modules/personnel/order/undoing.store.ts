// Finds the orders that correct or cancel an order. The amendments of a salary round are not among them.
import {type Reader, type RecordedEvent, readInBatches} from '#core'

const selectUndoingOrders = (db: Reader) =>
  db
    .selectFrom('personnelOrder')
    .select(['id', 'state', 'correctsOrderId'])
    .where('kind', 'in', ['correct', 'cancel'])
    .where('salaryRoundId', 'is', null)

/** Loads the orders in any status that undo these orders, by the ID of the undone order. */
export const loadUndoingOrders = async (db: Reader, ids: string[]) =>
  Map.groupBy(
    await selectUndoingOrders(db).where('correctsOrderId', 'in', ids).execute(),
    ({correctsOrderId}) => correctsOrderId ?? '',
  )

/** Lists the orders that are undone by the orders of these events. */
export async function listUndoneOrderIds(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const rows = await readInBatches(new Set(events.map(({subjectId}) => subjectId)), (batch) =>
    selectUndoingOrders(db).where('id', 'in', batch),
  )
  return rows.flatMap(({correctsOrderId}) => correctsOrderId ?? [])
}
