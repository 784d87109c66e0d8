// Works out who will hold each position once the issued orders have been applied. An order whose effect is held does
// not count.
import {mapInBatches, type Reader, type RecordedEvent, readInBatches} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {atWorkStatus, leftServiceStatus} from '../official/official-status.ts'
import {type ExpectedHolding, endHoldingsOn} from '../position/occupancy.ts'
import {groupHoldingsByPosition, listHoldingsOfHistory, loadHolderHistories} from '../position/position.store.ts'
import {findOrderRestoredBy} from './effect/effect.replaced.store.ts'
import {linkOrderLinesToPositions} from './line/line.posts.store.ts'
import {officialsByIds} from './order.store.ts'
import {
  formatOrderNumber,
  holderChangingActions,
  isDepartureAction,
  statusAfterOrderAction,
  undoesAnotherOrder,
} from './order.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'
import {planDepartmentTransfers} from './transfer/transfer.store.ts'

/** What to assume besides the issued orders. */
type Assumption = {
  /** The ID of an order that does not count. */
  without?: string
  /** An order that counts with these lines, which need not be stored. */
  with?: {order: OrderTable; lines: readonly OrderLineTable[]}
  /** The IDs of held orders that count nevertheless. */
  released?: readonly string[]
}

/** An unapplied line. `positionId` is the position that it gives, and is undefined if the official keeps the position. */
type Move = {line: OrderLineTable; order: OrderTable; positionId: string | null | undefined}

export const listUnappliedOrders = (db: Reader): Promise<OrderTable[]> =>
  db
    .selectFrom('personnelOrder')
    .selectAll()
    .where('state', '=', 'in-force')
    .orderBy('effectiveOn')
    .orderBy('id')
    .execute()

export const listHolderChangingLines = (db: Reader, orderIds: Iterable<string>): Promise<OrderLineTable[]> =>
  readInBatches(orderIds, (batch) =>
    db
      .selectFrom('personnelOrderLine')
      .selectAll()
      .where('orderId', 'in', batch)
      .where('action', 'in', holderChangingActions),
  )

async function listMoves(db: Reader, orders: readonly OrderTable[], assumed?: Assumption['with']): Promise<Move[]> {
  const storedIds = pluckIds(orders).filter((id) => id !== assumed?.order.id)
  const lines = [...(await listHolderChangingLines(db, storedIds)), ...(assumed?.lines ?? [])]
  // The position may have been registered after the order was drafted.
  const unlinked = lines.filter(({toPositionId, toPositionNumber}) => toPositionNumber !== null && !toPositionId)
  const people = await officialsByIds(
    db,
    unlinked.map(({officialId}) => officialId),
  )
  const linked = await linkOrderLinesToPositions(db, unlinked, people, {final: true})
  const positionIds = new Map(linked.map(({id, toPositionId}) => [id, toPositionId]))
  const byOrder = Map.groupBy(lines, ({orderId}) => orderId)
  const moves: Move[] = []
  for (const order of orders) {
    const own = byOrder.get(order.id) ?? []
    const unnumbered = own.filter(({action, toPositionNumber}) => action === 'transfer' && toPositionNumber === null)
    if (unnumbered.length > 0)
      for (const [id, {leavesPost}] of await planDepartmentTransfers(db, order, unnumbered))
        if (leavesPost) positionIds.set(id, null)
    for (const line of own) moves.push({line, order, positionId: line.toPositionId ?? positionIds.get(line.id)})
  }
  return moves
}

async function loadOrderPlan(db: Reader, {without, with: assumed, released = []}: Assumption) {
  const issued = (await listUnappliedOrders(db)).filter(
    ({id, heldUp}) => id !== without && id !== assumed?.order.id && (heldUp === null || released.includes(id)),
  )
  const orders = assumed ? [...issued, assumed.order] : issued
  const cancelledIds = orders.flatMap(({kind, correctsOrderId}) => (kind === 'cancel' && correctsOrderId) || [])
  const undoing = orders.filter(({id, kind}) => undoesAnotherOrder(kind) && !cancelledIds.includes(id))
  const undoneIds = new Set(undoing.flatMap(({correctsOrderId}) => correctsOrderId ?? []))
  for (const order of undoing) {
    const restored = await findOrderRestoredBy(db, order)
    if (restored?.state === 'cancelled') orders.push(restored)
  }
  const undoneLines = await listHolderChangingLines(db, undoneIds)
  // A cancelled order applies until the day of its cancellation.
  const cancelledOn = new Map<string, Day>()
  for (const {kind, correctsOrderId, effectiveOn} of issued)
    if (kind === 'cancel')
      for (const {orderId, officialId} of undoneLines)
        if (orderId === correctsOrderId) cancelledOn.set(officialId, effectiveOn)
  const undoneRowIds = new Set(undoneLines.flatMap(({id, backId}) => [id, backId]))
  return {moves: await listMoves(db, orders, assumed), undoneIds, undoneRowIds, cancelledOn}
}

type History = Awaited<ReturnType<typeof loadHolderHistories>>[number]

function listHoldingsAfterMoves(history: History, moves: readonly Move[]): ExpectedHolding[] {
  const postings = [...history.postings]
  const statuses = [...history.statuses]
  for (const {line, order, positionId} of moves) {
    // The prefix sorts the row after any stored row of the same day.
    const row = {id: `~${line.id}`, validFrom: order.effectiveOn}
    if (positionId !== undefined) postings.push({...row, positionId})
    if (statusAfterOrderAction[line.action])
      statuses.push({...row, status: isDepartureAction(line.action) ? leftServiceStatus : atWorkStatus})
  }
  const {retiresOn} = history
  return listHoldingsOfHistory({...history, postings, statuses}).flatMap((holding) => {
    const order = moves.find((move) => move.order.effectiveOn === holding.from)?.order
    const expected = order ? {...holding, promise: {number: order.secret ? null : formatOrderNumber(order)}} : holding
    return retiresOn && retiresOn > (holding.from ?? '') ? endHoldingsOn([expected], retiresOn) : expected
  })
}

/** Loads the holdings of these positions, earliest first. A holding also ends with the holder's retirement. */
export async function loadExpectedHoldings(db: Reader, ids: readonly string[], assumption: Assumption = {}) {
  if (ids.length === 0) return new Map<string, ExpectedHolding[]>()
  const {moves, undoneIds, undoneRowIds, cancelledOn} = await loadOrderPlan(db, assumption)
  const wanted = new Set(ids)
  const arriving = moves.filter(({positionId}) => wanted.has(positionId ?? '')).map(({line}) => line.officialId)
  const byOfficial = Map.groupBy(moves, ({line}) => line.officialId)
  const isStanding = ({id}: {id: string}) => !undoneRowIds.has(id)
  const holdings = await mapInBatches(await loadHolderHistories(db, ids, arriving), (history) => {
    const own = byOfficial.get(history.officialId) ?? []
    const until = cancelledOn.get(history.officialId)
    const rows = {postings: history.postings.filter(isStanding), statuses: history.statuses.filter(isStanding)}
    const standing = own.filter(({order}) => !undoneIds.has(order.id))
    return [
      ...listHoldingsAfterMoves({...history, ...rows}, standing),
      ...(until ? endHoldingsOn(listHoldingsAfterMoves(history, own), until) : []),
    ]
  })
  return groupHoldingsByPosition(holdings.flat(), ids)
}

/**
 * Lists the positions that these officials ever held or are promised. `isShared` lists instead only the positions that
 * can have two holders, which keeps the check of a large import short.
 */
export async function listPositionsOfOfficials(db: Reader, officialIds: Iterable<string>, {isShared = false} = {}) {
  const officials = new Set(officialIds)
  if (officials.size === 0) return []
  const posted = await readInBatches(officials, (batch) =>
    db
      .selectFrom('officialPosting as own')
      .select('own.positionId')
      .distinct()
      .where('own.officialId', 'in', batch)
      .where('own.positionId', 'is not', null)
      .$if(isShared, (query) =>
        query.where(({exists, selectFrom}) =>
          exists(
            selectFrom('officialPosting as other')
              .select('other.officialId')
              .whereRef('other.positionId', '=', 'own.positionId')
              .whereRef('other.officialId', '<>', 'own.officialId'),
          ),
        ),
      ),
  )
  const {moves} = await loadOrderPlan(db, {})
  const promised = moves.filter(({line}) => isShared || officials.has(line.officialId))
  return [...posted, ...promised].flatMap(({positionId}) => positionId ?? [])
}

/** Lists the officials whose position depends on the issued orders of these events, or on the orders that those undo. */
export async function listOfficialsMovedByEvents(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const issued = await readInBatches(new Set(events.map(({subjectId}) => subjectId)), (batch) =>
    db.selectFrom('personnelOrder').select(['id', 'correctsOrderId']).where('id', 'in', batch).where('issued', '=', 1),
  )
  const orderIds = issued.flatMap(({id, correctsOrderId}) => [id, correctsOrderId ?? id])
  return (await listHolderChangingLines(db, new Set(orderIds))).map(({officialId}) => officialId)
}
