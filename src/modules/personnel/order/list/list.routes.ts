import {canSome, type Deps, type Translate} from '#core'
import {pluckIds} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {
  applyListSortAndGrouping,
  buildSortedOrGroupedExport,
  listRoutes,
  type SpreadsheetExport,
  splitRowsIntoBatches,
} from '#services/lists'
import {fullName} from '#thai'
import {buildPager, type Ctx, pageHead, parseQueryParams, type Routes, translatorFor, withQuery} from '#web'
import {loadVisibleOfficialNames} from '../../position/position.store.ts'
import {decodeKeysetCursor, encodeKeysetCursor} from '../../position/position-list.ts'
import {createUnitExportEventBuilder, unitDirectory} from '../../unit/unit-directory.ts'
import {findUndoingOrders} from '../effect/effect.replaced.store.ts'
import {countOrderPeople} from '../order.store.ts'
import {appointNewcomerPath, formatOrderNumber, orderPath, orderStatusBadge, ordersPath} from '../order.ts'
import {findReinstatementIds, formatOrderKind} from '../reinstatement.ts'
import type {OrderTable} from '../tables.ts'
import {orderBatchSize, ordersSource, readOrderBatches, requireOrderReader} from './list.source.ts'
import {countOrders, listOrderNumberYears, listOrders, loadUndoingOrderNames} from './list.store.ts'
import {
  type OrderFilter,
  type OrderFilterName,
  orderFilterChoices,
  orderFilterNames,
  orderFilterToParams,
  orderListPageSize,
  orderListSortOrders,
  readOrderFilter,
} from './list.ts'

const maxListedNames = 3

const formatNames = (names: string[], total: number, t: Translate): string =>
  names.length > 0 && total > names.length
    ? t('order.list.moreNames', {names: names.join(', '), count: total - names.length})
    : names.join(', ')

async function pageOf(ctx: Ctx, {db}: Deps) {
  const ability = requireOrderReader(ctx)
  const query = parseQueryParams(ctx)
  const filter = readOrderFilter(query)
  const from = decodeKeysetCursor(query.after)
  const t = translatorFor(ctx)
  const list = await applyListSortAndGrouping(ctx, ordersSource(db, ability, filter, t), {pageSize: orderListPageSize})
  const rows = list.rows ?? (await listOrders(db, ability, filter, {from, limit: orderListPageSize + 1}))
  const {officialId} = filter
  const official =
    officialId === null ? undefined : (await loadVisibleOfficialNames(db, ability, [officialId])).get(officialId)
  const counts = await countOrderPeople(db, ability, pluckIds(rows))
  const names = await loadUndoingOrderNames(db, ability, rows, maxListedNames)
  const undoing = await findUndoingOrders(
    db,
    rows.filter(({state}) => state === 'cancelled'),
  )
  const reinstatements = await findReinstatementIds(db, rows)
  const total = list.total ?? (await countOrders(db, ability, filter))

  const page = rows.slice(0, orderListPageSize)
  const last = page.at(-1)
  const drafts = canSome(ability, 'draft', 'Order')
  const fields = orderFilterToParams(filter)
  const next =
    rows.length > orderListPageSize && last
      ? withQuery(ordersPath, [...fields, ['after', encodeKeysetCursor({key: last.effectiveOn, id: last.id})]])
      : null
  const chips = chipsOf(filter, official ? fullName(official) : null, t)
  const narrowed = chips.length > 0 || filter.text !== ''
  return list.complete({
    ...pageHead(t('order.title')),
    lead: t('order.list.sentence', {count: total}),
    add: drafts ? `${ordersPath}/new` : null,
    appoint: drafts ? appointNewcomerPath : null,
    record: drafts ? `${ordersPath}/recorded/new` : null,
    search: {
      action: ordersPath,
      q: filter.text,
      label: t('order.search'),
      placeholder: t('order.search'),
      keep: orderFilterToParams(filter, 'q').map(([name, value]) => ({name, value})),
    },
    filters: {href: withQuery(`${ordersPath}/filters`, fields), count: chips.length},
    chips,
    clear: ordersPath,
    tabs: orderListSortOrders.map((ordering) => ({
      label: t(`order.list.by.${ordering}`),
      href: withQuery(ordersPath, orderFilterToParams({...filter, ordering})),
      current: ordering === filter.ordering,
    })),
    items: page.map((row) => ({
      id: row.id,
      href: orderPath(row.id),
      number: formatOrderNumber(row),
      subject: row.subject,
      kind: formatOrderKind(row.kind, reinstatements.has(row.id), t),
      issuer: row.issuer,
      names: formatNames(names.get(row.id) ?? [], counts.get(row.id) ?? 0, t),
      effectiveOn: row.effectiveOn,
      people: counts.get(row.id) ?? 0,
      badge: orderStatusBadge(row.state, t, undoing.get(row.id)),
    })),
    next,
    total,
    pager: buildPager(from === null ? null : withQuery(ordersPath, fields), next),
    export: total > 0 ? {href: withQuery(`${ordersPath}/export.xlsx`, fields), count: total} : null,
    empty: {
      why: t(narrowed ? 'order.none' : 'order.list.empty'),
      todo: drafts && !narrowed ? t('order.noneTodo') : null,
      action: narrowed ? {label: t('list.clear'), href: ordersPath} : null,
    },
  })
}

const filterValueLabel = (name: OrderFilterName, value: string, t: Translate): string => t(`order.${name}.${value}`)

function chipsOf(filter: OrderFilter, official: string | null, t: Translate) {
  const chip = (name: string, label: string) => ({
    label,
    href: withQuery(ordersPath, orderFilterToParams(filter, name)),
  })
  return [
    ...orderFilterNames.flatMap((name) => {
      const value = filter.only[name]
      return value ? [chip(name, filterValueLabel(name, value, t))] : []
    }),
    ...(filter.year === null ? [] : [chip('year', t('order.list.year', {year: String(filter.year)}))]),
    ...(filter.officialId === null ? [] : [chip('official', official ?? t('order.official'))]),
  ]
}

async function filtersOf(ctx: Ctx, {db}: Deps) {
  const years = await listOrderNumberYears(db, requireOrderReader(ctx))
  const filter = readOrderFilter(parseQueryParams(ctx))
  const t = translatorFor(ctx)
  const fields = orderFilterToParams(filter)
  const options = (name: OrderFilterName) =>
    orderFilterChoices[name].map((value) => ({value, label: filterValueLabel(name, value, t)}))
  return {
    list: t('order.title'),
    back: withQuery(ordersPath, fields),
    chosen: Object.fromEntries(fields),
    count: chipsOf(filter, null, t).length,
    keep: fields
      .filter(([name]) => name === 'q' || name === 'order' || name === 'official')
      .map(([name, value]) => ({name, value})),
    filters: [
      {name: 'kind', label: 'order.kindTitle', options: options('kind')},
      {name: 'state', label: 'order.stateTitle', options: options('state')},
      {
        name: 'year',
        label: 'order.list.numberYear',
        options: years.map((year) => ({value: `${year}`, label: t('date.bothYears', {year})})),
      },
      {name: 'origin', label: 'order.originTitle', options: options('origin')},
    ],
  }
}

const columns = [
  'number',
  'subject',
  'kindTitle',
  'issuer',
  'originTitle',
  'orderedOn',
  'signedByName',
  'signedByPost',
  'effectiveOn',
  'people',
  'stateTitle',
] as const

/** The list of orders as a workbook, with the same rows in the same order as on the page. */
async function sheetOf(ctx: Ctx, {db}: Deps): Promise<SpreadsheetExport> {
  const ability = requireOrderReader(ctx)
  // The directory's first unit is the province. The export's audit event is recorded under that unit.
  const [unitId = ''] = (await unitDirectory(db)).keys()
  const filter = readOrderFilter(parseQueryParams(ctx))
  const t = translatorFor(ctx)
  async function* rows(arranged: OrderTable[] | null): AsyncGenerator<ExportCellValue[], undefined> {
    for await (const batch of arranged
      ? splitRowsIntoBatches(arranged, orderBatchSize)
      : readOrderBatches(db, ability, filter)) {
      const counts = await countOrderPeople(db, ability, pluckIds(batch))
      const reinstatements = await findReinstatementIds(db, batch)
      for (const row of batch) yield cellsOf(row, counts.get(row.id) ?? 0, reinstatements.has(row.id), t)
    }
  }
  return buildSortedOrGroupedExport(
    ordersSource(db, ability, filter, t),
    {query: parseQueryParams(ctx), lang: ctx.state.lang},
    (arranged) => ({
      name: t('order.fullName'),
      sheet: t('order.nav'),
      headings: columns.map((column) => t(`order.${column}`)),
      rows: rows(arranged),
      count: null,
      eventOf: createUnitExportEventBuilder('personnel.order.exported', unitId),
    }),
  )
}

const cellsOf = (row: OrderTable, people: number, isReinstatement: boolean, t: Translate): ExportCellValue[] => [
  formatOrderNumber(row),
  row.subject,
  formatOrderKind(row.kind, isReinstatement, t),
  row.issuer,
  t(`order.origin.${row.origin}`),
  row.orderedOn === null ? null : {date: row.orderedOn},
  row.signedByName,
  row.signedByPost,
  {date: row.effectiveOn},
  people,
  t(`order.state.${row.state}`),
]

/** The list of orders, its filters, and its export. */
export function orderListRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: ordersPath,
    view: 'personnel/order/index',
    page: (ctx) => pageOf(ctx, deps),
    filters: (ctx) => filtersOf(ctx, deps),
    sheet: (ctx) => sheetOf(ctx, deps),
  })
}
