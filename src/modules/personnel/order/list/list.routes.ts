import {canSome, type Deps, type Translate} from '#core'
import {forbidden, idsOf} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import {arrangeList, arrangeSheet, batchesOf, listRoutes, type Sheet} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, pageHead, pagerOf, queryOf, type Routes, translatorFor, withQuery} from '#web'
import {officialsNamed} from '../../position/position.store.ts'
import {cursorOf, readPlace} from '../../position/position-list.ts'
import {exportEvent, unitDirectory} from '../../unit/unit-directory.ts'
import {countLines} from '../order.store.ts'
import {orderPath, ordersPath, stateBadge, writtenOrder} from '../order.ts'
import {kindText, reinstatementsIn} from '../reinstatement.ts'
import type {OrderTable} from '../tables.ts'
import {batchSize, ordersSource, readOrderBatches} from './list.source.ts'
import {countOrders, listOrders, yearsOfOrders} from './list.store.ts'
import {
  type Choice,
  choiceNames,
  choices,
  fieldsOf,
  type OrderFilter,
  orderings,
  pageSize,
  readOrderFilter,
} from './list.ts'

async function pageOf(ctx: Ctx, {db}: Deps) {
  const ability = allowedAbility(ctx)
  const query = queryOf(ctx)
  const filter = readOrderFilter(query)
  const from = readPlace(query.after)
  const t = translatorFor(ctx)
  const list = await arrangeList(ctx, ordersSource(db, ability, filter, t), {pageSize})
  const rows = list.rows ?? (await listOrders(db, ability, filter, {from, limit: pageSize + 1}))
  const {officialId} = filter
  const official = officialId === null ? undefined : (await officialsNamed(db, ability, [officialId])).get(officialId)
  const counts = await countLines(db, idsOf(rows))
  const reinstatements = await reinstatementsIn(db, rows)
  const total = list.total ?? (await countOrders(db, ability, filter))

  const page = rows.slice(0, pageSize)
  const last = page.at(-1)
  const drafts = canSome(ability, 'draft', 'Order')
  const fields = fieldsOf(filter)
  const next =
    rows.length > pageSize && last
      ? withQuery(ordersPath, [...fields, ['after', cursorOf({key: last.effectiveOn, id: last.id})]])
      : null
  const chips = chipsOf(filter, official ? fullName(official) : null, t)
  const narrowed = chips.length > 0 || filter.text !== ''
  return list.complete({
    ...pageHead(t('order.title')),
    lead: t('order.list.sentence', {count: total}),
    add: drafts ? `${ordersPath}/new` : null,
    record: drafts ? `${ordersPath}/recorded/new` : null,
    search: {
      action: ordersPath,
      q: filter.text,
      label: t('order.search'),
      placeholder: t('order.search'),
      keep: fieldsOf(filter, 'q').map(([name, value]) => ({name, value})),
    },
    filters: {href: withQuery(`${ordersPath}/filters`, fields), count: chips.length},
    chips,
    clear: ordersPath,
    tabs: orderings.map((ordering) => ({
      label: t(`order.list.by.${ordering}`),
      href: withQuery(ordersPath, fieldsOf({...filter, ordering})),
      current: ordering === filter.ordering,
    })),
    items: page.map((row) => ({
      id: row.id,
      href: orderPath(row.id),
      number: writtenOrder(row),
      subject: row.subject,
      kind: kindText(row.kind, reinstatements.has(row.id), t),
      issuer: row.issuer,
      effectiveOn: row.effectiveOn,
      people: counts.get(row.id) ?? 0,
      badge: stateBadge(row.state, t),
    })),
    next,
    total,
    pager: pagerOf(from === null ? null : withQuery(ordersPath, fields), next),
    export: total > 0 ? {href: withQuery(`${ordersPath}/export.xlsx`, fields), count: total} : null,
    empty: {
      why: t(narrowed ? 'order.none' : 'order.list.empty'),
      todo: drafts && !narrowed ? t('order.noneTodo') : null,
      action: narrowed ? {label: t('list.clear'), href: ordersPath} : null,
    },
  })
}

const named = (name: Choice, value: string, t: Translate): string => t(`order.${name}.${value}`)

function chipsOf(filter: OrderFilter, official: string | null, t: Translate) {
  const chip = (name: string, label: string) => ({label, href: withQuery(ordersPath, fieldsOf(filter, name))})
  return [
    ...choiceNames.flatMap((name) => {
      const value = filter.only[name]
      return value ? [chip(name, named(name, value, t))] : []
    }),
    ...(filter.year === null ? [] : [chip('year', t('order.list.year', {year: String(filter.year)}))]),
    ...(filter.officialId === null ? [] : [chip('official', official ?? t('order.official'))]),
  ]
}

async function filtersOf(ctx: Ctx, {db}: Deps) {
  const years = await yearsOfOrders(db, allowedAbility(ctx))
  const filter = readOrderFilter(queryOf(ctx))
  const t = translatorFor(ctx)
  const fields = fieldsOf(filter)
  const options = (name: Choice) => choices[name].map((value) => ({value, label: named(name, value, t)}))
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
      {name: 'year', label: 'order.numberYear', options: years.map((year) => ({value: `${year}`, label: `${year}`}))},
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
async function sheetOf(ctx: Ctx, {db}: Deps): Promise<Sheet> {
  const ability = allowedAbility(ctx)
  // the province, under which the export is recorded in the trail
  const [unitId = ''] = (await unitDirectory(db)).keys()
  const filter = readOrderFilter(queryOf(ctx))
  const t = translatorFor(ctx)
  async function* rows(arranged: OrderTable[] | null): AsyncGenerator<WrittenCell[], undefined> {
    for await (const batch of arranged ? batchesOf(arranged, batchSize) : readOrderBatches(db, ability, filter)) {
      const counts = await countLines(db, idsOf(batch))
      const reinstatements = await reinstatementsIn(db, batch)
      for (const row of batch) yield cellsOf(row, counts.get(row.id) ?? 0, reinstatements.has(row.id), t)
    }
  }
  return arrangeSheet(
    ordersSource(db, ability, filter, t),
    {query: queryOf(ctx), lang: ctx.state.lang},
    (arranged) => ({
      name: t('order.title'),
      sheet: t('order.nav'),
      headings: columns.map((column) => t(`order.${column}`)),
      rows: rows(arranged),
      count: null,
      eventOf: exportEvent('personnel.order.exported', unitId),
    }),
  )
}

const cellsOf = (row: OrderTable, people: number, isReinstatement: boolean, t: Translate): WrittenCell[] => [
  writtenOrder(row),
  row.subject,
  kindText(row.kind, isReinstatement, t),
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

function allowedAbility(ctx: Ctx) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Order')) throw forbidden()
  return ability
}
