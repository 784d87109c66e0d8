// The orders that must be retyped into DPIS or SEIS, the earliest first, and those that have been.
import {canSome, type Reader} from '#core'
import {defineList, pageByOffset} from '#services/lists'
import {choiceFilter, readFilters} from '#web/fields'
import {formatOrderNumber} from '../order/order.ts'
import {findReinstatementIds, formatOrderKind} from '../order/reinstatement.ts'
import type {OrderTable} from '../order/tables.ts'
import {keyingViews} from './keying.actions.ts'
import {countOrdersAwaitingDataEntry, selectExternallyEnteredOrders} from './keying.store.ts'
import {externalEntryPath, liaisonSectionHeader, orderExternalEntryPath} from './liaison.ts'

type Row = OrderTable & {isReinstatement: boolean}

async function withKinds(db: Reader, rows: readonly OrderTable[]): Promise<Row[]> {
  const reinstatements = await findReinstatementIds(db, rows)
  return rows.map((row) => ({...row, isReinstatement: reinstatements.has(row.id)}))
}

export const keyingList = defineList<Row>({
  path: externalEntryPath,
  title: 'liaison.keying.orders',
  allows: (ability) => canSome(ability, 'draft', 'Order'),
  isGrouped: false,
  exports: false,
  async open({deps: {db}, ability, query, t}) {
    const view = readFilters(query, {view: choiceFilter(keyingViews)}).view ?? 'toKey'
    const pending = view === 'toKey' ? await countOrdersAwaitingDataEntry(db, ability) : null
    const readRows = (offset: number, limit: number) =>
      pending?.loadPage(offset, limit) ??
      selectExternallyEnteredOrders(db, ability).limit(limit).offset(offset).execute()
    const other = view === 'toKey' ? 'keyed' : 'toKey'
    return {
      title: t('liaison.title'),
      columns: [
        {name: 'subject', label: t('order.one'), value: (row) => row.subject, sortOnly: true},
        {name: 'issuer', label: t('order.issuer'), value: (row) => row.issuer, under: 'subject'},
        {
          name: 'number',
          label: t('order.number'),
          value: (row) => formatOrderNumber(row),
          under: 'subject',
          sortOnly: true,
        },
        {
          name: 'kind',
          label: t('liaison.keying.kind'),
          value: (row) => formatOrderKind(row.kind, row.isReinstatement, t),
          remarks: (row) => [row.state === 'cancelled' && t('order.state.cancelled')],
          isSelfExplanatory: true,
        },
        {name: 'effectiveOn', label: t('liaison.keying.effectiveOn'), kind: 'day', value: (row) => row.effectiveOn},
      ],
      shown: ['subject', 'issuer', 'number', 'kind', 'effectiveOn'],
      ...pageByOffset(async (offset, limit) => withKinds(db, await readRows(offset, limit))),
      href: ({id}) => `${orderExternalEntryPath(id)}?view=${view}`,
      isSecretRow: ({secret}) => secret === 1,
      ...(view === 'toKey' && {ticks: {kind: 'Order'}}),
      page: () => ({
        lead: t(view === 'toKey' ? 'liaison.keying.ordersLead' : 'liaison.keying.keyedLead'),
        tabs: liaisonSectionHeader(ability, externalEntryPath, t).tabs,
        links: [{label: t(`comparison.state.${other}`), href: `${externalEntryPath}?view=${other}`}],
        empty: {why: t(`liaison.keying.none.${view}`)},
      }),
    }
  },
})
