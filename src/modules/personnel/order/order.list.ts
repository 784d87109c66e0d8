// The list of personnel orders, the latest recorded first.

import {type Ability, canSome, type Reader, type Translate} from '#core'
import {pluckIds} from '#lib'
import {
  defineList,
  type ListColumn,
  type ListFilter,
  type ListQuery,
  type ListRequest,
  notApplicable,
  readPages,
  translatedCodes,
} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {fullName} from '#thai'
import {buildTranslatedOptions} from '#web'
import {loadVisibleOfficialNames} from '../position/position.store.ts'
import {decodeKeysetCursor, encodeKeysetCursor} from '../position/position-list.ts'
import {personnelRecordsStartDateSource} from '../records-begin.store.ts'
import {createUnitExportEventBuilder, resolveExportUnitId, unitDirectory} from '../unit/unit-directory.ts'
import {findUndoingOrders} from './effect/effect.replaced.store.ts'
import {countOrders, listOrderNumberYears, listOrders, loadUndoingOrderNames} from './list/list.store.ts'
import {type OrderFilter, orderFilterChoices, readOrderFilter} from './list/list.ts'
import {countOrderPeople} from './order.store.ts'
import {
  appointNewcomerPath,
  formatOrderNumber,
  type OrderKind,
  orderOrigins,
  orderPath,
  orderStates,
  orderStatusBadge,
  orderStatusLabel,
  ordersPath,
} from './order.ts'
import {findReinstatementIds, formatOrderKind} from './reinstatement.ts'
import type {OrderTable} from './tables.ts'

/** The optional fields are loaded only for the columns that need them. */
type ListedOrder = OrderTable & {
  people?: number
  isReinstatement?: boolean
  names?: string[] | undefined
  undoneBy?: {kind: OrderKind} | undefined
}

const maxListedNames = 3
const batchSize = 500
const reinstatement = 'reinstatement'

async function withDetails(db: Reader, ability: Ability, rows: readonly OrderTable[], columnNames: string[]) {
  const rowsFor = (...names: string[]) => (names.some((name) => columnNames.includes(name)) ? rows : [])
  const people = await countOrderPeople(db, ability, pluckIds(rowsFor('people', 'names')))
  const reinstatements = await findReinstatementIds(db, rowsFor('kind'))
  const names = await loadUndoingOrderNames(db, ability, rowsFor('names'), maxListedNames)
  const cancelled = rowsFor('state').filter(({state}) => state === 'cancelled')
  const undoing = await findUndoingOrders(db, cancelled)
  return rows.map(
    (row): ListedOrder => ({
      ...row,
      people: people.get(row.id) ?? 0,
      isReinstatement: reinstatements.has(row.id),
      names: names.get(row.id),
      undoneBy: undoing.get(row.id),
    }),
  )
}

function formatNames({names = [], people = 0}: ListedOrder, t: Translate) {
  if (names.length === 0) return notApplicable
  const listed = names.join(', ')
  return people > names.length ? t('order.list.moreNames', {names: listed, count: people - names.length}) : listed
}

function buildColumns(t: Translate): ListColumn<ListedOrder>[] {
  const kinds = translatedCodes(orderFilterChoices.kind, 'order.kind', t)
  return [
    {
      name: 'number',
      label: t('order.number'),
      // The year comes first, and padding sorts order 9 before order 10.
      value: ({number, numberYear}) => number && `${numberYear} ${number.padStart(20, '0')}`,
      text: (row) => formatOrderNumber(row) ?? '',
      sortOnly: true,
      width: 'nowrap',
    },
    {name: 'subject', label: t('order.subject'), value: (row) => row.subject, sortOnly: true, width: 'widest'},
    {
      name: 'kind',
      label: t('order.kindTitle'),
      value: (row) => (row.isReinstatement ? reinstatement : row.kind),
      valueLabel: (kind) => (kind === reinstatement ? formatOrderKind(kind, true, t) : kinds.valueLabel(kind)),
      isSelfExplanatory: true,
    },
    {name: 'issuer', label: t('order.issuer'), value: (row) => row.issuer, under: 'subject'},
    {
      name: 'origin',
      label: t('order.originTitle'),
      value: (row) => row.origin,
      ...translatedCodes(orderOrigins, 'order.origin', t),
    },
    {name: 'orderedOn', label: t('order.orderedOn'), kind: 'day', value: (row) => row.orderedOn},
    {name: 'signedByName', label: t('order.signedByName'), value: (row) => row.signedByName},
    {name: 'signedByPost', label: t('order.signedByPost'), value: (row) => row.signedByPost},
    {name: 'effectiveOn', label: t('order.effectiveOn'), kind: 'day', value: (row) => row.effectiveOn},
    {
      name: 'people',
      label: t('order.people'),
      kind: 'number',
      value: (row) => row.people ?? null,
      sortOnly: true,
      summed: true,
    },
    {
      name: 'state',
      label: t('order.stateTitle'),
      value: (row) => row.state,
      ...translatedCodes(orderStates, 'order.state', t),
      text: (row) => orderStatusLabel(row.state, t, row.undoneBy),
      tone: (row) => orderStatusBadge(row.state, t).tone,
    },
    {
      name: 'names',
      label: t('order.list.names'),
      value: (row) => formatNames(row, t),
      under: 'subject',
      sortOnly: true,
    },
  ]
}

async function loadFilters({deps: {db}, ability, t}: ListRequest, {officialId}: OrderFilter): Promise<ListFilter[]> {
  const choice = (name: keyof typeof orderFilterChoices): ListFilter => ({
    name,
    label: `order.${name}Title`,
    options: buildTranslatedOptions(orderFilterChoices[name], `order.${name}`, t),
  })
  const years = await listOrderNumberYears(db, ability)
  const filters = [
    choice('kind'),
    choice('state'),
    {
      name: 'year',
      label: 'order.list.numberYear',
      options: years.map((year) => ({value: `${year}`, label: t('date.bothYears', {year})})),
    },
    choice('origin'),
  ]
  if (officialId === null) return filters
  const official = (await loadVisibleOfficialNames(db, ability, [officialId])).get(officialId)
  const label = official ? fullName(official) : t('list.hiddenValue')
  return [...filters, {name: 'official', label: 'order.official', options: [{value: officialId, label}]}]
}

const byKindAndQuarter = (title: string, period: string) => ({
  title,
  query: {'in.orderedOn': period, countBy: 'kind,orderedOn:quarter'},
  keywords: 'สถิติคำสั่ง บรรจุ แต่งตั้ง ย้าย โอน appointments transfers promotions',
})

export const orderList = defineList<ListedOrder>({
  path: ordersPath,
  title: 'order.title',
  allows: (ability) => canSome(ability, 'read', 'Order'),
  isGrouped: true,
  exports: true,
  area: 'people',
  coverage: {wholeFor: ['hr-head', 'hr-officer'], note: 'list.covers.readable'},
  recordsBegin: createStartDateFinder(personnelRecordsStartDateSource),
  reports: [
    byKindAndQuarter('order.reports.thisYear', 'thisFiscalYear'),
    byKindAndQuarter('order.reports.lastYear', 'lastFiscalYear'),
  ],
  async open(request) {
    const {deps, ability, query, t} = request
    const {db} = deps
    const filter = readOrderFilter(query)
    const columns = buildColumns(t)
    const isFiltered = [filter.text, filter.year, filter.officialId, ...Object.values(filter.only)].some(Boolean)
    const mayDraft = canSome(ability, 'draft', 'Order')
    async function readRows({after}: ListQuery, limit: number) {
      const rows = await listOrders(db, ability, filter, {from: decodeKeysetCursor(after), limit: limit + 1})
      const last = rows.length > limit && rows[limit - 1]
      const next = last ? {after: encodeKeysetCursor({key: last.effectiveOn, id: last.id})} : null
      return {rows: rows.slice(0, limit), next}
    }
    return {
      columns,
      shown: ['subject', 'names', 'issuer', 'number', 'kind', 'people', 'effectiveOn', 'state'],
      readPage: async (position, limit) => ({
        ...(await readRows(position, limit)),
        total: await countOrders(db, ability, filter),
      }),
      async readAll(columnNames) {
        const rows: ListedOrder[] = []
        for await (const batch of readPages(readRows, batchSize))
          rows.push(...(await withDetails(db, ability, batch, columnNames)))
        return rows
      },
      withDetails: (rows, columnNames) => withDetails(db, ability, rows, columnNames),
      href: ({id}) => orderPath(id),
      ticks: {kind: 'Order'},
      isSecretRow: ({secret}) => secret === 1,
      search: {hint: 'order.search', isOwn: true},
      filters: () => loadFilters(request, filter),
      notes: query.countBy && !query.countBy.includes(',') ? [t('order.list.peopleNote')] : [],
      uncounted: {
        column: 'state',
        label: t('order.list.uncounted'),
        test: ({state}) => state !== 'in-force' && state !== 'applied',
      },
      page: ({total}) => ({
        lead: t(isFiltered ? 'list.selected' : 'order.list.sentence', {count: total ?? 0}),
        add: mayDraft && {label: t('order.draft.title'), href: `${ordersPath}/new`},
        links: [
          mayDraft && {label: t('newcomer.form.draft.title'), href: appointNewcomerPath},
          mayDraft && {label: t('order.record.title'), href: `${ordersPath}/recorded/new`},
        ],
        empty: {why: t('order.list.empty'), todo: mayDraft ? t('order.noneTodo') : null},
      }),
      exportEventOf: createUnitExportEventBuilder(
        'personnel.order.exported',
        resolveExportUnitId(await unitDirectory(db), ''),
      ),
    }
  },
})
