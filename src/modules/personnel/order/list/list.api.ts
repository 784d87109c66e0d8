import {z} from 'zod'
import {canSome} from '#core'
import {forbidden, pluckIds} from '#lib'
import {type ApiRequest, input, listOperation, openDeclaredList, output} from '#services/api'
import {decodeKeysetCursor} from '../../position/position-list.ts'
import {findUndoingOrders} from '../effect/effect.replaced.store.ts'
import {orderList} from '../order.list.ts'
import {countOrderPeople} from '../order.store.ts'
import {formatOrderNumber, orderOrigins, orderPath, orderStates, orderStatusBadge, ordersPath} from '../order.ts'
import {findReinstatementIds, formatOrderKind} from '../reinstatement.ts'
import type {OrderTable} from '../tables.ts'
import {listChangedOrderIds} from './list.changes.store.ts'
import {listOrdersByIds} from './list.store.ts'
import {orderFilterChoices, orderListSortOrders, readOrderFilter} from './list.ts'

const {text} = output

export const orderItem = z
  .object({
    id: output.id,
    href: output.href,
    number: text.nullable().describe('Such as 12/2570; null until it has one.'),
    numberYear: output.year.nullable().describe('The year of its number; null until it has one.'),
    subject: text.describe('What it is about.'),
    kind: text.describe('Its kind, in words.'),
    kindCode: text.describe('Its kind, as the parameter `kind` takes it.'),
    origin: z.enum(orderOrigins).describe('`own`: the province gives it. `recorded`: another office gave it.'),
    issuer: text.describe('The province or other body that gives it.'),
    orderedOn: output.date.nullable().describe('The date on the order; null until it has one.'),
    effectiveOn: output.date.describe('When it takes effect.'),
    people: z.int().describe('How many it names.'),
    state: z
      .enum(orderStates)
      .describe('`in-force`: issued. `applied`: written into the files. `cancelled`: cancelled or replaced.'),
    badge: output.badge,
  })
  .meta({id: 'OrderItem'})

/** Loads what the items of these orders need, and returns the function that converts each of them. */
export async function loadOrderPresenter(
  {deps: {db}, ability, t}: Pick<ApiRequest, 'deps' | 'ability' | 't'>,
  rows: readonly OrderTable[],
) {
  const counts = await countOrderPeople(db, ability, pluckIds(rows))
  const undoing = await findUndoingOrders(db, rows)
  const reinstatements = await findReinstatementIds(db, rows)
  return (row: OrderTable): z.output<typeof orderItem> => {
    const {id, numberYear, subject, kind, origin, issuer, orderedOn, effectiveOn, state} = row
    return {
      ...{id, href: orderPath(id), number: formatOrderNumber(row), numberYear, subject},
      ...{kind: formatOrderKind(kind, reinstatements.has(id), t), kindCode: kind},
      ...{origin, issuer, orderedOn, effectiveOn, people: counts.get(id) ?? 0},
      ...{state, badge: orderStatusBadge(state, t, undoing.get(id))},
    }
  }
}

const countColumns = ['kind', 'issuer', 'effectiveOn', 'state']

export const listOrdersOperation = listOperation({
  path: ordersPath,
  summary: 'Personnel orders, the newest first',
  title: 'order.title',
  query: {
    q: input.text(100).optional().describe('Words to look for.'),
    year: input.year.optional().describe('The year of the number.'),
    official: input.id.optional().describe('Only orders that name this official.'),
    kind: input.choice(orderFilterChoices.kind, 'order.kind').optional().describe('As `kindCode` of an item.'),
    state: input.choice(orderStates, 'order.state').optional().describe('As `state` of an item.'),
    origin: input.choice(orderOrigins, 'order.origin').optional().describe('As `origin` of an item.'),
    order: input.choice(orderListSortOrders).optional().describe('By the time of recording, or by `effectiveOn`.'),
    after: input.cursor(decodeKeysetCursor),
  },
  cursors: ['after'],
  columns: {
    sort: ['subject', 'number', 'people', ...countColumns],
    count: countColumns,
    dates: ['effectiveOn'],
    cells: ['signedByName', 'signedByPost'],
  },
  item: orderItem,
  changes: {
    permissions: ['Order'],
    listIds: ({deps, ability}, since) => listChangedOrderIds(deps.db, ability, since),
  },
  async open(request) {
    const {deps, ability, query} = request
    if (!canSome(ability, 'read', 'Order')) throw forbidden()
    const filter = {...readOrderFilter({...query, year: undefined}), year: query.year ?? null}
    return {
      ...(await openDeclaredList(orderList, request)),
      readRows: (ids: string[]) => listOrdersByIds(deps.db, ability, filter, ids),
      present: async (rows: readonly OrderTable[]) => ({items: rows.map(await loadOrderPresenter(request, rows))}),
    }
  },
})
