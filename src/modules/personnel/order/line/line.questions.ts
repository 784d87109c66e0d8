import type {Ability, Reader} from '#core'
import type {Message} from '#lib'
import {findOrderRestoredBy} from '../effect/effect.replaced.store.ts'
import {findPendingOrdersByOfficial} from '../list/list.store.ts'
import {orderById, orders} from '../order.store.ts'
import {formatOrderNumber, isDepartureAction, type OrderKind, orderActions} from '../order.ts'
import type {OrderTable} from '../tables.ts'

const departureActions = orderActions.filter(isDepartureAction)

const toQuestionValues = (order: OrderTable) => ({
  order: [formatOrderNumber(order), order.subject].filter(Boolean).join(' '),
  day: order.effectiveOn,
})

/** Asks before an order ends the service of an official for whom another such order is under way. */
export async function listSecondDepartureQuestions(
  db: Reader,
  ability: Ability,
  {id, kind}: {id?: string; kind: OrderKind | null},
  officialId: string | null | undefined,
): Promise<Message[]> {
  if (!officialId || !departureActions.some((action) => action === kind)) return []
  const pending = (await findPendingOrdersByOfficial(db, ability, [officialId], departureActions)).get(officialId)
  const other = pending && pending.orderId !== id && (await orderById(db, pending.orderId))
  if (!other) return []
  return [{key: 'order.secondDeparture', values: toQuestionValues(other)}]
}

/** Asks before a cancellation puts a corrected order in force again. */
export async function listRestoredOrderQuestions(
  db: Reader,
  ability: Ability,
  cancellation: Pick<OrderTable, 'kind' | 'correctsOrderId'>,
): Promise<Message[]> {
  const restored = await findOrderRestoredBy(db, cancellation)
  const visible = restored && (await orders.one(db, ability, restored.id))
  return visible ? [{key: 'order.restoresOriginal', values: toQuestionValues(visible)}] : []
}
