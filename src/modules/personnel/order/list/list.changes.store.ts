// Finds the orders whose row in the list may differ from what it was at an earlier time.
import {type Ability, can, listEventPayloads, type Reader, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {listChangedRecords} from '#services/api'

/** Lists the ids of the changed orders that the reader may read, or could read before they were made secret. */
export async function listChangedOrderIds(db: Reader, ability: Ability, since: string): Promise<string[]> {
  const events = await listChangedRecords(db, ['Order', 'Official'], since)
  const idsOf = (name: string) => new Set(pluckIds(events.filter(({subject}) => subject === name)))
  // A merger moves entries to another official, and an official's history decides whether an appointment is listed as
  // a reinstatement. Neither is an event of the order.
  const lines = db.selectFrom('personnelOrderLine').select('orderId as id')
  const merged = pluckIds(events.filter(({type}) => type === 'personnel.official.merged'))
  const ids = new Set([
    ...idsOf('Order'),
    ...pluckIds(await readInBatches(merged, (batch) => lines.where('officialId', 'in', batch))),
    ...pluckIds(
      await readInBatches(idsOf('Official'), (batch) =>
        lines.where('officialId', 'in', batch).where('action', '=', 'instate'),
      ),
    ),
  ])
  const orders = db.selectFrom('personnelOrder').select(['id', 'unitId', 'issued', 'secret', 'correctsOrderId'])
  const readOrders = (wanted: Iterable<string>) => readInBatches(wanted, (batch) => orders.where('id', 'in', batch))
  const changed = await readOrders(ids)
  // The badge of an order says whether a correction or a cancellation has undone it.
  const undone = await readOrders(changed.flatMap((order) => (order.issued && order.correctsOrderId) || []))
  // A cancelling order counts the people of the order that it cancels.
  const cancelling = await readInBatches(ids, (batch) =>
    orders.where('correctsOrderId', 'in', batch).where('kind', '=', 'cancel'),
  )
  const mayRead = (order: (typeof changed)[number]) => can(ability, 'read', 'Order', order)
  const secret = changed.filter((order) => !mayRead(order) && mayRead({...order, secret: 0}))
  return [
    ...pluckIds([...changed, ...undone, ...cancelling].filter(mayRead)),
    ...(await filterOnceOpen(db, pluckIds(secret))),
  ]
}

/** Keeps the secret orders that were made secret only after they were issued. */
async function filterOnceOpen(db: Reader, ids: string[]): Promise<string[]> {
  const events = await readInBatches(ids, (batch) => ({execute: () => listEventPayloads(db, 'Order', batch)}))
  const issued = new Set<string>()
  return events.flatMap(({subjectId, type, before}) => {
    if (type === 'personnel.order.issued') issued.add(subjectId)
    return issued.has(subjectId) && before?.secret === 0 ? subjectId : []
  })
}
