// The columns by which the list of orders can be sorted and counted.
import {type Ability, canSome, type Reader, type Translate} from '#core'
import {forbidden, pluckIds} from '#lib'
import type {FormerListSource} from '#services/lists'
import type {Ctx} from '#web'
import {countOrderPeople} from '../order.store.ts'
import {orderStates} from '../order.ts'
import {findReinstatementIds, formatOrderKind} from '../reinstatement.ts'
import type {OrderTable} from '../tables.ts'
import {listOrders} from './list.store.ts'
import type {OrderFilter} from './list.ts'

/**
 * An order in the list of orders. The optional fields are loaded only when the user sorts or groups the list by a
 * column that needs them.
 */
type ListedOrder = OrderTable & {people?: number; isReinstatement?: boolean}

export const orderBatchSize = 500

export function requireOrderReader(ctx: Ctx) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Order')) throw forbidden()
  return ability
}

/** Reads the orders that the reader may read and that pass a filter in batches, in the order of the filter. */
export async function* readOrderBatches(db: Reader, ability: Ability, filter: OrderFilter) {
  for (let last: OrderTable | undefined; ;) {
    const from = last ? {id: last.id, key: last.effectiveOn} : null
    const batch: OrderTable[] = await listOrders(db, ability, filter, {from, limit: orderBatchSize})
    yield batch
    if (batch.length < orderBatchSize) return
    last = batch.at(-1)
  }
}

export const ordersSource = (
  db: Reader,
  ability: Ability,
  filter: OrderFilter,
  t: Translate,
): FormerListSource<ListedOrder> => ({
  columns: [
    {name: 'subject', label: t('order.subject'), value: (row) => row.subject, sortOnly: true},
    {
      name: 'number',
      label: t('order.number'),
      // The year comes first, and padding sorts order 9 before order 10.
      value: ({number, numberYear}) => number && `${numberYear} ${number.padStart(20, '0')}`,
      sortOnly: true,
    },
    {
      name: 'kind',
      label: t('order.kindTitle'),
      value: (row) => formatOrderKind(row.kind, row.isReinstatement ?? false, t),
    },
    {name: 'issuer', label: t('order.issuer'), value: (row) => row.issuer},
    {
      name: 'people',
      label: t('order.people'),
      kind: 'number',
      value: (row) => row.people ?? 0,
      sortOnly: true,
      summed: true,
    },
    {name: 'effectiveOn', label: t('order.effectiveOn'), kind: 'day', value: (row) => row.effectiveOn},
    {
      name: 'state',
      label: t('order.stateTitle'),
      value: (row) => row.state,
      valueLabel: (state) => (orderStates.some((each) => each === state) ? t(`order.state.${state}`) : state),
      order: orderStates,
    },
  ],
  async readAll(columnNames) {
    const rows: ListedOrder[] = []
    for await (const batch of readOrderBatches(db, ability, filter)) {
      const people = await countOrderPeople(db, ability, columnNames.includes('people') ? pluckIds(batch) : [])
      const reinstatements = await findReinstatementIds(db, columnNames.includes('kind') ? batch : [])
      for (const row of batch)
        rows.push({...row, people: people.get(row.id) ?? 0, isReinstatement: reinstatements.has(row.id)})
    }
    return rows
  },
})
