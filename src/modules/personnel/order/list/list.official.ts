// The orders about an official, shown in the personnel file to users who may read the official's service history.
import {type Ability, can, type Reader, type Translate} from '#core'
import type {Panel} from '#web'
import {type AsOfAndKnownDates, thaiEndOfDayTimestamp} from '../../entry/entry.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import {findUndoingOrders} from '../effect/effect.replaced.store.ts'
import {formatOrderNumber, isCrossProvinceMove, orderPath, orderStatusBadge, orderStatusLabel} from '../order.ts'
import {findReinstatementIds, formatOrderKind} from '../reinstatement.ts'
import type {OrderTable} from '../tables.ts'
import {type IssuedOrder, listIssuedOrdersForOfficial} from './list.store.ts'

type OwnOrder = IssuedOrder & {isReinstatement: boolean; undoneBy: Pick<OrderTable, 'kind'> | undefined}

/** An order that the user may see listed in a personnel file. `readable` means that the user may also open it. */
export type PersonnelFileOrder = {order: OwnOrder; readable: boolean}

/**
 * Lists the issued orders about an official, newest first. A secret order is included only if the user may read the
 * order itself.
 */
export async function listPersonnelFileOrders(
  db: Reader,
  ability: Ability,
  row: OfficialRow,
): Promise<PersonnelFileOrder[]> {
  if (!can(ability, 'read', 'Official', row, 'enteredOn')) return []
  const issued = await listIssuedOrdersForOfficial(db, row.id)
  const reinstatements = await findReinstatementIds(db, issued)
  const undoing = await findUndoingOrders(
    db,
    issued.filter(({state}) => state === 'cancelled'),
  )
  return issued
    .map((order) => ({...order, isReinstatement: reinstatements.has(order.lineId), undoneBy: undoing.get(order.id)}))
    .map((order) => ({order, readable: can(ability, 'read', 'Order', order)}))
    .filter(({order, readable}) => readable || order.secret === 0)
}

const nameOf = (order: OwnOrder, t: Translate): string =>
  [
    formatOrderKind(isCrossProvinceMove(order.action) ? order.action : order.kind, order.isReinstatement, t),
    formatOrderNumber(order),
    order.otherOffice && `(${order.otherOffice})`,
  ]
    .filter(Boolean)
    .join(' ')

export function ordersPanel(orders: readonly PersonnelFileOrder[], t: Translate): Panel[] {
  const items = orders.map(({order, readable}) => ({
    id: order.id,
    href: readable ? orderPath(order.id) : null,
    label: nameOf(order, t),
    effectiveOn: order.effectiveOn,
    issuer: order.issuer,
    badge: orderStatusBadge(order.state, t, order.undoneBy),
  }))
  return items.length === 0 ? [] : [{view: 'personnel/order/_of-official', model: modelOf(items, t), tab: 'orders'}]
}

const maxExpandedOrders = 6

/** Builds the view model of an official's orders. The latest few are shown, and the rest go in a collapsed section. */
const modelOf = <Item>(items: Item[], t: Translate) => {
  const more = items.slice(maxExpandedOrders)
  const folded = more.length === 0 ? null : {label: t('order.panelMore', {count: more.length}), items: more}
  return {items: items.slice(0, maxExpandedOrders), folded}
}

/** Maps the ID of each personnel file row that an order wrote to a text that cites that order. */
const byRow = (orders: readonly PersonnelFileOrder[], describe: (order: OwnOrder) => string): Map<string, string> =>
  new Map(orders.flatMap(({order}) => [order.lineId, order.backId].map((id) => [id, describe(order)] as const)))

export const mapOrderCitationsByRow = (orders: readonly PersonnelFileOrder[], t: Translate) =>
  byRow(orders, (order) => t('order.restsOn', {order: nameOf(order, t), issuer: order.issuer}))

/**
 * Maps the ID of each row in an official's posting, salary or status history to the number of the applied order that
 * created it. For an order without a number, its subject line is used.
 */
export const orderNumbersByHistoryRow = (orders: readonly PersonnelFileOrder[]) =>
  byRow(
    orders.filter(({order}) => order.state === 'applied'),
    (order) => formatOrderNumber(order) ?? order.subject,
  )

/**
 * Builds timeline events for orders that wrote no row in the personnel file, such as acting orders. For a past date,
 * includes only orders applied by then.
 */
export const listStandaloneOrderEvents = (
  orders: readonly PersonnelFileOrder[],
  wrote: (id: string) => boolean,
  {moment, t}: {moment: AsOfAndKnownDates | null; t: Translate},
) =>
  orders
    .filter(({order}) => !wrote(order.lineId) && !wrote(order.backId))
    .filter(({order}) => moment === null || wasApplied(order, moment))
    .map(({order}) => ({
      on: order.effectiveOn,
      what: t('order.told', {order: nameOf(order, t)}),
      note: [...(order.state === 'in-force' ? [t('order.state.in-force')] : []), order.subject, order.issuer].join(
        ' · ',
      ),
      quiet: order.state === 'cancelled' ? orderStatusLabel(order.state, t, order.undoneBy) : null,
    }))

const wasApplied = ({state, appliedAt, effectiveOn}: IssuedOrder, {asOf, knownOn}: AsOfAndKnownDates): boolean =>
  state === 'applied' && effectiveOn <= asOf && (knownOn === null || (appliedAt ?? '') < thaiEndOfDayTimestamp(knownOn))
