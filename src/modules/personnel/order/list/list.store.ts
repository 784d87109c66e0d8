import {type Expression, type ExpressionBuilder, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  cachedQuery,
  columnMatchesSearch,
  columnsMatchWords,
  type Database,
  type Reader,
  readInBatches,
  type SqlCondition,
  searchKeyMatchesWords,
  visible,
} from '#core'
import {pluckIds} from '#lib'
import {normaliseIdentifierNumber} from '#thai'
import {loadOfficialNames} from '../../official/official-records.store.ts'
import type {KeysetCursor} from '../../position/position-list.ts'
import {selectCancellations} from '../order.store.ts'
import {type OrderAction, type OrderState, undoesAnotherOrder} from '../order.ts'
import type {OrderTable} from '../tables.ts'
import type {OrderFilter} from './list.ts'

type OrderQuery = ExpressionBuilder<Database, 'personnelOrder'>

/** The condition that an order names one of these officials, itself or through the order that it cancels. */
function namesAnyOf(db: Reader, ability: Ability, where: OrderQuery, officialIds: string[] | Expression<{id: string}>) {
  const named = db
    .selectFrom('personnelOrderLine')
    .select('orderId')
    .where('officialId', 'in', officialIds as string[])
  const cancellations = selectCancellations(db, ability).select('cancellation.id').where('cancelled.id', 'in', named)
  return where.or([where('id', 'in', named), where('id', 'in', cancellations)])
}

/** The orders that a reader may read and that match the filter. */
function filtered(db: Reader, ability: Ability, {text, year, officialId, only}: OrderFilter) {
  let query = db.selectFrom('personnelOrder').where(visible(ability, 'read', 'Order', 'personnelOrder'))
  const {kind, state, origin} = only
  if (kind) query = query.where('kind', '=', kind as OrderTable['kind'])
  if (state) query = query.where('state', '=', state as OrderTable['state'])
  if (origin) query = query.where('origin', '=', origin as OrderTable['origin'])
  if (year !== null) query = query.where('numberYear', '=', year)
  if (officialId !== null) query = query.where((where) => namesAnyOf(db, ability, where, [officialId]))
  if (text === '') return query
  // Treat text without letters as an order number only, because searching people by it would match position numbers.
  const mayBeName = /\p{L}/u.test(text)
  return query.where((where) => {
    const found: Expression<SqlBool>[] = [columnsMatchWords(['subject'], text), ...numberCondition(text, where)]
    const people = db
      .selectFrom('official')
      .select('official.id')
      .where(searchKeyMatchesWords('official.searchText', text))
    if (mayBeName) found.push(namesAnyOf(db, ability, where, people))
    return where.or(found)
  })
}

/** Matches a part of the number, or number and year as in `12/2570`. */
function numberCondition(text: string, where: OrderQuery): Expression<SqlBool>[] {
  const written = normaliseIdentifierNumber(text)
  const [, number, year] = /^(.+)\/(\d{4})$/.exec(written) ?? []
  if (number === undefined) return [columnMatchesSearch(where.ref('number'), written)]
  return [where.and([where('number', 'in', [number.trim(), written]), where('numberYear', '=', Number(year))])]
}

/** Lists up to `limit` orders that match the filter, newest first, after the cursor `from`. */
export function listOrders(
  db: Reader,
  ability: Ability,
  filter: OrderFilter,
  {from, limit}: {from: KeysetCursor | null; limit: number},
): Promise<OrderTable[]> {
  const query = filtered(db, ability, filter).selectAll().orderBy('id', 'desc').limit(sql.lit(limit))
  if (filter.ordering === 'recorded')
    return query.$if(from !== null, (all) => all.where('id', '<', from?.id ?? '')).execute()
  return query
    .clearOrderBy()
    .orderBy('effectiveOn', 'desc')
    .orderBy('id', 'desc')
    .$if(from !== null, (all) =>
      all
        .where('effectiveOn', '<=', from?.key ?? '')
        .where((where) => where.or([where('effectiveOn', '<', from?.key ?? ''), where('id', '<', from?.id ?? '')])),
    )
    .execute()
}

/**
 * Loads the first names in each correcting or cancelling order, whose subject usually cites only another order. The
 * result is keyed by the order's ID.
 */
export async function loadUndoingOrderNames(db: Reader, ability: Ability, rows: readonly OrderTable[], limit: number) {
  const ids = pluckIds(rows.filter(({kind}) => undoesAnotherOrder(kind)))
  const cancellations = await readInBatches(ids, (batch) =>
    selectCancellations(db, ability)
      .select(['cancellation.id', 'cancelled.id as cancelledId'])
      .where('cancellation.id', 'in', batch),
  )
  const sources = new Map(cancellations.map(({id, cancelledId}) => [id, cancelledId]))
  const lines = await readInBatches(new Set([...ids, ...sources.values()]), (batch) =>
    db
      .selectFrom('personnelOrderLine')
      .select(['orderId', 'officialId'])
      .where('orderId', 'in', batch)
      .where('place', '<=', limit)
      .orderBy('place'),
  )
  const names = await loadOfficialNames(
    db,
    lines.map(({officialId}) => officialId),
  )
  const listNames = (id: string) => lines.flatMap((line) => (line.orderId === id && names.get(line.officialId)) || [])
  return new Map(ids.map((id) => [id, listNames(sources.get(id) ?? id)]))
}

/** Lists those of these orders that match the filter, by ID. */
export const listOrdersByIds = (db: Reader, ability: Ability, filter: OrderFilter, ids: string[]) =>
  readInBatches(ids, (batch) => filtered(db, ability, filter).selectAll().where('id', 'in', batch).orderBy('id'))

export async function countOrders(db: Reader, ability: Ability, filter: OrderFilter): Promise<number> {
  const {count} = await filtered(db, ability, filter)
    .select(({fn}) => fn.countAll<number>().as('count'))
    .executeTakeFirstOrThrow()
  return Number(count)
}

const countApproved = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('personnelOrder')
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where(rows)
    .where('state', '=', 'approved'),
)

/** Lists the approved orders that await a number, oldest first. */
export const listOrdersAwaitingNumber = (db: Reader, ability: Ability, limit?: number) =>
  db
    .selectFrom('personnelOrder')
    .selectAll()
    .select(({selectFrom}) =>
      selectFrom('decision')
        .select('closedOn')
        .whereRef('decision.id', '=', 'personnelOrder.decisionId')
        .as('approvedOn'),
    )
    .where(visible(ability, 'read', 'Order', 'personnelOrder'))
    .where('state', '=', 'approved')
    .orderBy('id')
    .$if(limit !== undefined, (query) => query.limit(limit ?? 0))
    .execute()

export async function countOrdersAwaitingNumber(db: Reader, ability: Ability): Promise<number> {
  const [row] = await countApproved(db, {rows: visible(ability, 'read', 'Order', 'personnelOrder')})
  return Number(row?.count ?? 0)
}

const queryHeldOrders = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('personnelOrder')
    .select(['id', 'subject', 'heldUp'])
    .where(rows)
    .where('state', '=', 'in-force')
    .where('heldUp', 'is not', null),
)

/** Lists the issued orders that could not be applied to the personnel files. */
export const listHeldOrders = (db: Reader, ability: Ability) =>
  queryHeldOrders(db, {rows: visible(ability, 'draft', 'Order', 'personnelOrder')})

/** The years in the numbers of the orders that a reader may read, latest first. */
export async function listOrderNumberYears(db: Reader, ability: Ability): Promise<number[]> {
  const rows = await db
    .selectFrom('personnelOrder')
    .select('numberYear')
    .distinct()
    .where(visible(ability, 'read', 'Order', 'personnelOrder'))
    .where('numberYear', 'is not', null)
    .orderBy('numberYear', 'desc')
    .execute()
  return rows.flatMap(({numberYear}) => numberYear ?? [])
}

export type PendingOrdersByOfficial = ReadonlyMap<string, {orderId: string; state: OrderState}>

/**
 * Finds each official's latest personnel order that has one of these actions and has not been applied yet. Only orders
 * that the user may read count. The result is keyed by official ID.
 */
export async function findPendingOrdersByOfficial(
  db: Reader,
  ability: Ability,
  officialIds: string[],
  actions: readonly OrderAction[],
): Promise<PendingOrdersByOfficial> {
  const rows = await readInBatches(officialIds, (batch) =>
    db
      .selectFrom('personnelOrderLine')
      .innerJoin('personnelOrder', 'personnelOrder.id', 'personnelOrderLine.orderId')
      .select(['personnelOrderLine.officialId', 'personnelOrder.id as orderId', 'personnelOrder.state'])
      .where('personnelOrderLine.officialId', 'in', batch)
      .where('personnelOrderLine.action', 'in', actions)
      .where('personnelOrder.state', 'in', ['draft', 'proposed', 'approved', 'in-force'])
      .where(visible(ability, 'read', 'Order', 'personnelOrder'))
      .orderBy('personnelOrder.id'),
  )
  return new Map(rows.map(({officialId, ...order}) => [officialId, order]))
}

/** The first issued order that states the result of an official's probation. */
export const findFirstProbationResultOrder = (db: Reader, officialId: string) =>
  db
    .selectFrom('personnelOrderLine')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'personnelOrderLine.orderId')
    .selectAll('personnelOrder')
    .where('personnelOrderLine.officialId', '=', officialId)
    .where('personnelOrderLine.action', 'in', ['probation-passed', 'probation-failed'])
    .where('personnelOrder.state', 'in', ['in-force', 'applied'])
    .orderBy('personnelOrder.orderedOn')
    .executeTakeFirst()

/**
 * The issued orders about an official, latest effective day first. They include the orders that cancel one of them,
 * which count as secret if the cancelled order is.
 */
export async function listIssuedOrdersForOfficial(db: Reader, officialId: string) {
  const named = await db
    .selectFrom('personnelOrderLine')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'personnelOrderLine.orderId')
    .selectAll('personnelOrder')
    .select(['personnelOrderLine.id as lineId', 'personnelOrderLine.backId'])
    .select(['personnelOrderLine.action', 'personnelOrderLine.otherOffice'])
    .where('personnelOrderLine.officialId', '=', officialId)
    .where('personnelOrder.issued', '=', 1)
    .execute()
  const secretIds = new Set(pluckIds(named.filter(({secret}) => secret === 1)))
  const issued = db.selectFrom('personnelOrder').selectAll().where('kind', '=', 'cancel').where('issued', '=', 1)
  const cancellations = await readInBatches(pluckIds(named), (batch) => issued.where('correctsOrderId', 'in', batch))
  return [
    ...named,
    ...cancellations.map((order) => ({
      ...order,
      secret: secretIds.has(order.correctsOrderId ?? '') ? 1 : order.secret,
      ...{lineId: order.id, backId: order.id, action: 'cancel' as const, otherOffice: null},
    })),
  ].sort((a, b) => (`${a.effectiveOn}${a.id}` < `${b.effectiveOn}${b.id}` ? 1 : -1))
}

export type IssuedOrder = Awaited<ReturnType<typeof listIssuedOrdersForOfficial>>[number]

/** Lists the entries of applied orders about these officials, latest effective date first. */
export async function listAppliedOrderLines(db: Reader, officialIds: string[]) {
  const lines = db
    .selectFrom('personnelOrderLine')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'personnelOrderLine.orderId')
    .selectAll('personnelOrderLine')
    .select([
      'personnelOrder.number',
      'personnelOrder.numberYear',
      'personnelOrder.effectiveOn',
      'personnelOrder.secret',
    ])
    .where('personnelOrder.state', '=', 'applied')
    .orderBy('personnelOrder.effectiveOn', 'desc')
    .orderBy('personnelOrder.id', 'desc')
  return await lines.where('personnelOrderLine.officialId', 'in', officialIds).execute()
}

export type AppliedOrderLine = Awaited<ReturnType<typeof listAppliedOrderLines>>[number]

/** The ids of those orders that are secret. */
export const filterSecretOrderIds = async (db: Reader, ids: string[]): Promise<Set<string>> => {
  const rows = await db
    .selectFrom('personnelOrder')
    .select('id')
    .where('secret', '=', 1)
    .where('id', 'in', ids)
    .execute()
  return new Set(pluckIds(rows))
}
