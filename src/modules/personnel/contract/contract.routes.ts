import {type Ability, canSome, type Deps, type Translate} from '#core'
import {notFound, pluckIds} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {
  applyListSortAndGrouping,
  buildSortedOrGroupedExport,
  listRoutes,
  type SpreadsheetExport,
  splitRowsIntoBatches,
} from '#services/lists'
import {type Day, daysBetween, fullName} from '#thai'
import {type Ctx, pageHead, parseQueryParams, type Routes, translatorFor, withQuery} from '#web'
import {type DateCursor, decodeDateCursor, encodeDateCursor} from '../date-cursor.ts'
import {loadContractEntries} from '../entry/entry.store.ts'
import {createOfficialExportEventBuilder} from '../official/list/list.export.ts'
import {listUnitAndSubunitIds, officialListPageSize} from '../official/list/list.ts'
import {officialPath, officialsPath} from '../official/official.ts'
import {findPendingOrdersByOfficial} from '../order/list/list.store.ts'
import {newOrderForOfficialPath, orderPath, ordersPath} from '../order/order.ts'
import {unitDirectory, unitFilter} from '../unit/unit-directory.ts'
import {contractsSource} from './contract.source.ts'
import {type ContractRow, countContracts, listContractRows, placeholderContractEndDate} from './contract.store.ts'
import {
  contractFilterToParams,
  contractsPath,
  contractTabs,
  getContractRenewalCutoff,
  readContractFilter,
} from './contract.ts'

type ContractsPageData = Awaited<ReturnType<typeof readContracts>>

function contractsPage(read: ContractsPageData, ability: Ability, t: Translate) {
  const {rows, later, counts, filter, directory} = read
  const fields = contractFilterToParams(filter)
  const last = rows.at(-1)
  const chips = filter.unit
    ? [
        {
          label: directory.get(filter.unit)?.label ?? filter.unit,
          href: withQuery(contractsPath, contractFilterToParams(filter, 'unit')),
        },
      ]
    : []
  return {
    ...pageHead(t('personnel.contract.many'), {label: t('personnel.official.list.title'), href: officialsPath}),
    sentence: t(`personnel.contract.sentence.${filter.tab}`, {count: counts[filter.tab]}),
    add: canSome(ability, 'draft', 'Order') ? `${ordersPath}/new` : null,
    tabs: contractTabs.map((tab) => ({
      label: t('personnel.contract.tab', {tab: t(`personnel.contract.${tab}`), count: counts[tab]}),
      href: withQuery(contractsPath, contractFilterToParams({...filter, tab})),
      current: tab === filter.tab,
    })),
    filters: {href: withQuery(`${contractsPath}/filters`, fields), count: chips.length},
    chips,
    clear: withQuery(contractsPath, contractFilterToParams({...filter, unit: ''})),
    export: canSome(ability, 'export', 'Official')
      ? {href: withQuery(`${contractsPath}/export.xlsx`, fields), count: null}
      : null,
    items: rows.map((row) => contractItem(row, {...read, drafts: canSome(ability, 'draft', 'Order')}, t)),
    next:
      later && last
        ? withQuery(contractsPath, [...fields, ['after', encodeDateCursor({...last, day: last.endsOn})]])
        : null,
    total: counts[filter.tab],
    empty:
      rows.length > 0
        ? null
        : {
            why: t(`personnel.contract.empty.${filter.tab}`),
            todo: null,
            action: chips.length > 0 ? {label: t('list.clear'), href: contractsPath} : null,
          },
  }
}

type ItemContext = Pick<ContractsPageData, 'contracts' | 'renewals' | 'directory' | 'today'> & {drafts: boolean}

function contractItem(row: ContractRow, {contracts, renewals, directory, today, drafts}: ItemContext, t: Translate) {
  const contract = contracts.get(row.id)?.at(-1)
  const renewal = renewals.get(row.id)
  return {
    id: row.id,
    href: officialPath(row.id),
    name: fullName(row),
    position: row.positionTitle,
    unit: directory.get(row.unitId)?.label ?? '',
    number: String(contract?.details.contractNumber ?? ''),
    from: contract?.validFrom ?? null,
    to: row.endsOn === placeholderContractEndDate ? null : row.endsOn,
    left: formatDaysRemaining(today, row.endsOn, t),
    renew: !renewal && drafts ? newOrderForOfficialPath('renew', row.id) : null,
    renewal: renewal ? {label: t(`order.state.${renewal.state}`), href: orderPath(renewal.orderId)} : null,
  }
}

function formatDaysRemaining(today: Day, endsOn: Day, t: Translate): string {
  if (endsOn === placeholderContractEndDate) return t('personnel.contract.notRecorded')
  const days = daysBetween(today, endsOn)
  return days < 0 ? t('personnel.contract.over', {count: -days}) : t('personnel.retirement.left', {count: days})
}

const batchSize = 500

/** The list of contracts as a workbook, limited to what the reader may export. */
async function buildContractsSheet(ctx: Ctx, deps: Deps): Promise<SpreadsheetExport> {
  const {ability, filter, directory, today, asked: params} = await readRequest(ctx, deps)
  if (!canSome(ability, 'export', 'Official')) throw notFound()
  const {db} = deps
  const t = translatorFor(ctx)
  const of = (name: string) => t(`personnel.official.${name}`)
  const head = (name: string) => t(`personnel.contract.head.${name}`)
  const question = {...params, may: 'export' as const}
  async function* readBatches() {
    for (let after: DateCursor | null = null; ;) {
      const some: ContractRow[] = await listContractRows(db, ability, question, {
        tab: filter.tab,
        after,
        limit: batchSize,
      })
      const last = some.at(-1)
      if (!last) return
      after = {...last, day: last.endsOn}
      yield some
    }
  }
  async function* rows(arranged: ContractRow[] | null): AsyncGenerator<ExportCellValue[], undefined> {
    for await (const some of arranged ? splitRowsIntoBatches(arranged, batchSize) : readBatches()) {
      const ids = pluckIds(some)
      const contracts = await loadContractEntries(db, ids)
      const renewals = await findPendingOrdersByOfficial(db, ability, ids, ['renew'])
      for (const row of some) {
        const {name, position, unit, number, from, to, renewal} = contractItem(
          row,
          {contracts, renewals, directory, today, drafts: false},
          t,
        )
        yield [name, position, unit, number || null, from && {date: from}, to && {date: to}, renewal?.label ?? null]
      }
    }
  }
  const source = contractsSource(db, ability, {question, tab: filter.tab, directory}, t)
  return buildSortedOrGroupedExport(source, {query: parseQueryParams(ctx), lang: ctx.state.lang}, (arranged) => ({
    name: t('personnel.contract.many'),
    sheet: t('personnel.contract.many'),
    headings: [of('name'), of('position'), of('unit'), head('number'), head('from'), head('to'), head('renewal')],
    rows: rows(arranged),
    count: null,
    eventOf: createOfficialExportEventBuilder(ability, filter.unit, directory),
  }))
}

/** The contracts that end soon, and whether their renewal is under way, as a page and a workbook. */
export function contractRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: contractsPath,
    view: 'personnel/official/contracts',
    async page(ctx) {
      const read = await readContracts(ctx, deps, decodeDateCursor(parseQueryParams(ctx).after ?? ''))
      return read.list.complete({...contractsPage(read, ctx.state.caller.ability, translatorFor(ctx)), lead: null})
    },
    filters: (ctx) => loadFilters(ctx, deps),
    sheet: (ctx) => buildContractsSheet(ctx, deps),
  })
}

async function readRequest(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Official')) throw notFound()
  const filter = readContractFilter(parseQueryParams(ctx))
  const directory = await unitDirectory(deps.db)
  const units = filter.unit === '' ? null : listUnitAndSubunitIds(directory, filter.unit)
  const today = deps.clock.today()
  return {ability, filter, directory, today, asked: {units, until: getContractRenewalCutoff(today)}}
}

async function readContracts(ctx: Ctx, deps: Deps, after: DateCursor | null) {
  const {db} = deps
  const {ability, filter, directory, today, asked: params} = await readRequest(ctx, deps)
  const reading = {...params, may: 'read' as const}
  const source = contractsSource(db, ability, {question: reading, tab: filter.tab, directory}, translatorFor(ctx))
  const list = await applyListSortAndGrouping(ctx, source, {pageSize: officialListPageSize})
  const found =
    list.rows ??
    (await listContractRows(db, ability, reading, {tab: filter.tab, after, limit: officialListPageSize + 1}))
  const rows = found.slice(0, officialListPageSize)
  const ids = pluckIds(rows)
  return {
    list,
    rows,
    later: found.length > officialListPageSize,
    counts: await countContracts(db, ability, reading),
    contracts: await loadContractEntries(db, ids),
    renewals: await findPendingOrdersByOfficial(db, ability, ids, ['renew']),
    filter,
    directory,
    today,
  }
}

async function loadFilters(ctx: Ctx, deps: Deps) {
  const {filter, directory} = await readRequest(ctx, deps)
  const t = translatorFor(ctx)
  return {
    list: t('personnel.contract.many'),
    back: withQuery(contractsPath, contractFilterToParams(filter)),
    chosen: {unit: filter.unit},
    count: filter.unit ? 1 : 0,
    keep: [{name: 'tab', value: filter.tab}],
    filters: [unitFilter(directory)],
  }
}
