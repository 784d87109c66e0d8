import {
  type Ability,
  entity,
  insertMany,
  preventIndexUse,
  type Reader,
  readInBatches,
  rowById,
  searchKeyMatchesWords,
  visible,
  type Writer,
  withEvents,
} from '#core'
import {listDecisionSteps} from '#services/approvals'
import {readSignatureLines} from '#services/documents'
import type {Day} from '#thai'
import {type OfficialHistoryKind, officialHistoryTables} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {disciplineKinds, formatOrderNumber, type OrderAction, orderPath, undoesAnotherOrder} from './order.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'

/** The entity for personnel orders. Anyone who may read an order may also read its audit events. */
export const orders = entity('personnelOrder', {
  subject: 'Order',
  event: 'personnel.order',
  name: async (db, ids) => {
    const rows = await db
      .selectFrom('personnelOrder')
      .select(['id', 'number', 'numberYear', 'subject'])
      .where('id', 'in', ids)
      .execute()
    return new Map(rows.map((row) => [row.id, formatOrderNumber(row) ?? row.subject]))
  },
  page: {
    label: 'order.one',
    table: 'personnel_order',
    href: orderPath,
    isSecret: async ({db}, id): Promise<boolean> => (await orderById(db, id))?.secret === 1,
  },
  as: {
    kind: 'orderKind',
    subject: 'orderSubject',
    signedByName: 'signedBy',
    signedByPost: 'position',
    correctsOrderId: 'orderId',
  },
  // These columns are left out of the audit trail. Some, such as `state` and `recordedBy`, follow from the event's own
  // type, time and actor. Others are shown on the order's page, such as why it is blocked and which resolution it
  // cites.
  unlogged: [
    'origin',
    'issued',
    'state',
    'heldUp',
    'appliedAt',
    'recordedBy',
    'resolutionId',
    'isCitationChosen',
    'committeeReview',
    'salaryRoundId',
    'terms',
    'folderId',
    // The order's preamble may mention someone's pay, which must never appear in the audit trail.
    'preamble',
  ],
})

export const orderLines = withEvents('personnelOrderLine', {
  subject: 'Order',
  of: 'orderId',
  event: 'personnel.order',
  own: [],
  as: {
    toUnitId: 'unitId',
    toPositionNumber: 'positionNumber',
    toPositionTitle: 'positionTitle',
    toPositionType: 'positionType',
    toPositionLevel: 'positionLevel',
    toDepartment: 'department',
    toRegisterKeeper: 'registerKeeper',
    toPayer: 'payer',
    untilOn: 'toDay',
  },
  // Pay is not logged, because not every reader of an order may see it. The mandate or contract in `details` has its
  // own events.
  unlogged: ['backId', 'place', 'action', 'toPositionId', 'toSalary', 'details', 'eve', 'heldBefore', 'appliedAt'],
})

/** The ids of the orders that somebody with this ability may draft. */
export const draftableOrderIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('personnelOrder')
    .select('personnelOrder.id')
    .where(visible(ability, 'draft', 'Order', 'personnelOrder'))

export const orderById = (db: Reader, id: string) => rowById(db, 'personnelOrder', id)

export const findApprovingStep = async (db: Reader, decisionId: string) =>
  (await listDecisionSteps(db, decisionId)).findLast(({outcome}) => outcome === 'approve')

/**
 * Loads the signature block of the person who approved a request, starting with the name in brackets. Empty if no one
 * has approved it.
 */
export const loadApproverSignature = async (db: Reader, decisionId: string): Promise<string[]> =>
  readSignatureLines((await findApprovingStep(db, decisionId))?.signature ?? '[]')

/** Loads the name and position of the person who approved an order, and who usually also signs it. */
export async function loadOrderApprover(db: Reader, decisionId: string | null) {
  const [name = '', ...post] = decisionId === null ? [] : await loadApproverSignature(db, decisionId)
  return {signedByName: name.replace(/^\((.*)\)$/, '$1'), signedByPost: post.join(' ')}
}

/** Returns the date on which an approval request was approved, or null if it was not. */
export const findRequestApprovalDate = async (db: Reader, decisionId: string | null): Promise<Day | null> =>
  (decisionId === null ? undefined : await findApprovingStep(db, decisionId))?.signedOn ?? null

/** The orders that another order may correct or cancel, newest first. A correction can only be cancelled. */
export const listCorrectableOrders = (db: Reader, ability: Ability, limit: number): Promise<OrderTable[]> =>
  db
    .selectFrom('personnelOrder')
    .selectAll()
    .where(visible(ability, 'draft', 'Order', 'personnelOrder'))
    // Nearly all orders are in these states, so reading backwards by ID is quicker than sorting them all.
    .where((where) => preventIndexUse(where('state', 'in', ['in-force', 'applied'])))
    .where('kind', 'not in', ['cancel', ...disciplineKinds])
    .orderBy('id', 'desc')
    .limit(limit)
    .execute()

/** The province for which somebody with this ability makes orders; null if there is none. */
export async function findProvinceForDraftingOrders(
  db: Reader,
  ability: Ability,
): Promise<{id: string; name: string} | null> {
  const provinces = db
    .selectFrom('unit')
    .select(['id as unitId', 'name'])
    .where('parentId', 'is', null)
    .as('personnelOrder')
  const found = await db
    .selectFrom(provinces)
    .select(['personnelOrder.unitId as id', 'personnelOrder.name'])
    .where(visible(ability, 'draft', 'Order', 'personnelOrder'))
    .orderBy('personnelOrder.unitId')
    .executeTakeFirst()
  return found ?? null
}

/** Issued orders whose day has come, earliest first. */
export const listOrdersDueToApply = (db: Reader, today: Day): Promise<OrderTable[]> =>
  db
    .selectFrom('personnelOrder')
    .selectAll()
    .where('state', '=', 'in-force')
    .where('effectiveOn', '<=', today)
    .orderBy('effectiveOn')
    .orderBy('id')
    .execute()

export const hasHeldOrders = async (db: Reader): Promise<boolean> =>
  (await db
    .selectFrom('personnelOrder')
    .select('id')
    .where('state', '=', 'in-force')
    .where('heldUp', 'is not', null)
    .executeTakeFirst()) !== undefined

/**
 * The start dates of an official's latest posting, salary and status. A value is null if that start date is unknown.
 */
export type LatestOfficialHistoryStartDates = Partial<Record<OfficialHistoryKind, Day | null>>

/**
 * Loads, for each official, the latest start date of their postings, salaries or statuses (as selected by `kinds`),
 * including future dates.
 */
export async function loadLatestHistoryStartDates(db: Reader, ids: string[], kinds: readonly OfficialHistoryKind[]) {
  const found = new Map<string, LatestOfficialHistoryStartDates>()
  for (const kind of kinds) {
    const rows = await readInBatches(ids, (batch) =>
      db
        .selectFrom(officialHistoryTables[kind])
        .select(({fn}) => ['officialId', fn.max('validFrom').as('last')])
        .where('officialId', 'in', batch)
        .where('supersededAt', 'is', null)
        .groupBy('officialId'),
    )
    for (const {officialId, last} of rows) found.set(officialId, {...found.get(officialId), [kind]: last as Day | null})
  }
  return found
}

export async function listOrderLineOfficialIds(db: Reader, orderId: string): Promise<string[]> {
  const lines = db.selectFrom('personnelOrderLine').select('officialId').where('orderId', '=', orderId)
  return (await lines.orderBy('place').execute()).map(({officialId}) => officialId)
}

/** Loads officials by id without checking permissions; the caller must check what the user may see. */
export async function officialsByIds(db: Reader, ids: string[]): Promise<Map<string, OfficialRow>> {
  const rows = await readInBatches(ids, (batch) => db.selectFrom('official').selectAll().where('id', 'in', batch))
  return new Map(rows.map((row) => [row.id, row as OfficialRow]))
}

export const insertOrderLines = (db: Writer, rows: OrderLineTable[]): Promise<void> =>
  insertMany(db, 'personnelOrderLine', rows)

/** Moves up the lines after a removed line, because their places are printed as the row numbers of the annex. */
export const closeOrderLineGap = (db: Writer, {orderId, place}: OrderLineTable) =>
  db
    .updateTable('personnelOrderLine')
    .set((set) => ({place: set('place', '-', 1)}))
    .where('orderId', '=', orderId)
    .where('place', '>', place)
    .execute()

export const listOrderLines = (db: Reader, orderId: string): Promise<OrderLineTable[]> =>
  db.selectFrom('personnelOrderLine').selectAll().where('orderId', '=', orderId).orderBy('place').execute()

export const findLineInOrder = (db: Reader, orderId: string, id: string): Promise<OrderLineTable | undefined> =>
  db.selectFrom('personnelOrderLine').selectAll().where('orderId', '=', orderId).where('id', '=', id).executeTakeFirst()

/** Whether one of these orders has a line about an official. */
export async function isOfficialInOrders(db: Reader, orderIds: string[], officialId: string): Promise<boolean> {
  const line = await db
    .selectFrom('personnelOrderLine')
    .select('id')
    .where('orderId', 'in', orderIds)
    .where('officialId', '=', officialId)
    .limit(1)
    .executeTakeFirst()
  return line !== undefined
}

export type OrderLinesQuery = {text: string; after: number; limit: number}

/** Loads a page of an order's entries after the sequence number `after`, filtered by a search for the official. */
export const listOrderLinesPage = (
  db: Reader,
  orderId: string,
  {text, after, limit}: OrderLinesQuery,
): Promise<OrderLineTable[]> =>
  db
    .selectFrom('personnelOrderLine')
    .selectAll('personnelOrderLine')
    .where('orderId', '=', orderId)
    .where('place', '>', after)
    .$if(text !== '', (query) =>
      query
        .innerJoin('official', 'official.id', 'personnelOrderLine.officialId')
        .where(searchKeyMatchesWords('official.searchText', text)),
    )
    .orderBy('place')
    .limit(limit)
    .execute()

export const setOrderLinesAppliedAt = (db: Writer, orderId: string, appliedAt: string | null) =>
  db.updateTable('personnelOrderLine').set({appliedAt}).where('orderId', '=', orderId).execute()

/**
 * Returns what a personnel order does to the officials listed in it, such as suspending them. For an order that
 * corrects another, returns the original order's action. Returns null for an order that cancels another.
 */
export async function resolveOrderAction(db: Reader, {kind, correctsOrderId}: OrderTable): Promise<OrderAction | null> {
  if (!undoesAnotherOrder(kind)) return kind
  const original = kind === 'correct' ? await orderById(db, correctsOrderId ?? '') : undefined
  return original && !undoesAnotherOrder(original.kind) ? original.kind : null
}

/** Selects the cancelling orders, each joined to the `cancelled` order, provided that the user may read that order. */
export const selectCancellations = (db: Reader, ability: Ability) =>
  db
    .selectFrom('personnelOrder as cancellation')
    .innerJoin('personnelOrder as cancelled', 'cancelled.id', 'cancellation.correctsOrderId')
    .where('cancellation.kind', '=', 'cancel')
    .where(visible(ability, 'read', 'Order', 'cancelled'))

/**
 * Counts the people in each of these orders. A cancelling order has no lines, so its people are those of the order that
 * it cancels.
 */
export async function countOrderPeople(db: Reader, ability: Ability, orderIds: string[]): Promise<Map<string, number>> {
  if (orderIds.length === 0) return new Map()
  const own = await db
    .selectFrom('personnelOrderLine')
    .select(({fn}) => ['orderId', fn.countAll<number>().as('count')])
    .where('orderId', 'in', orderIds)
    .groupBy('orderId')
    .execute()
  const cancelled = await selectCancellations(db, ability)
    .innerJoin('personnelOrderLine as line', 'line.orderId', 'cancelled.id')
    .select(({fn}) => ['cancellation.id as orderId', fn.countAll<number>().as('count')])
    .where('cancellation.id', 'in', orderIds)
    .groupBy('cancellation.id')
    .execute()
  return new Map([...own, ...cancelled].map(({orderId, count}) => [orderId, Number(count)]))
}

export const orderLineById = (db: Reader, id: string) => rowById(db, 'personnelOrderLine', id)
