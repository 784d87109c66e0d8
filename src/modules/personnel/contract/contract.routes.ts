import {type Caller, canSome, type Deps, type Translate} from '#core'
import {idsOf, notFound} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import {listRoutes, type Sheet} from '#services/lists'
import type {Day} from '#thai'
import {type Ctx, queryOf, type Routes, translatorFor, withQuery} from '#web'
import {type DayPlace, readPlace} from '../day-place.ts'
import {contractsOf} from '../entry/entry.store.ts'
import {exportedBy} from '../official/list/list.export.ts'
import {pageSize, unitsWithin} from '../official/list/list.ts'
import {ordersUnderWay} from '../order/list/list.store.ts'
import {type Directory, directoryFor} from '../unit/unit-directory.ts'
import {unitFilter} from '../unit/unit-filter.ts'
import {contractItem, contractsPage} from './contract.page.ts'
import {type ContractQuestion, contractRows, countContracts} from './contract.store.ts'
import {type ContractFilter, contractsPath, fieldsOf, foreseenUntil, readContractFilter} from './contract.ts'

// The list of contracts as a workbook, limited to what the reader may export.

const rowsAtOnce = 500

type ContractWorkbookQuery = {
  question: Omit<ContractQuestion, 'may'>
  filter: ContractFilter
  directory: Directory
  today: Day
}

function contractSheet({db}: Pick<Deps, 'db'>, {ability}: Caller, params: ContractWorkbookQuery, t: Translate): Sheet {
  const {question, filter, directory, today} = params
  const of = (name: string) => t(`personnel.official.${name}`)
  const head = (name: string) => t(`personnel.contract.head.${name}`)
  async function* rows(): AsyncGenerator<WrittenCell[], undefined> {
    for (let after: DayPlace | null = null; ; ) {
      const page = {tab: filter.tab, after, limit: rowsAtOnce}
      const some = await contractRows(db, ability, {...question, may: 'export'}, page)
      const last = some.at(-1)
      if (!last) return
      after = {...last, day: last.endsOn}
      const ids = some.map(({id}) => id)
      const contracts = await contractsOf(db, ids)
      const renewals = await ordersUnderWay(db, ability, ids, ['renew'])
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
  return {
    name: t('personnel.contract.many'),
    sheet: t('personnel.contract.many'),
    headings: [of('name'), of('position'), of('unit'), head('number'), head('from'), head('to'), head('renewal')],
    rows: rows(),
    count: null,
    eventOf: exportedBy(ability, filter.unit, directory),
  }
}

/** The contracts that end soon, and whether their renewal is under way, as a page and a workbook. */
export function contractRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: contractsPath,
    view: 'personnel/official/contracts',
    async page(ctx) {
      const read = await readContracts(ctx, deps, readPlace(queryOf(ctx).after ?? ''))
      return contractsPage(read, ctx.state.caller.ability, translatorFor(ctx))
    },
    filters: (ctx) => filtersOf(ctx, deps),
    sheet: (ctx) => sheetOf(ctx, deps),
  })
}

async function readRequest(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Official')) throw notFound()
  const filter = readContractFilter(queryOf(ctx))
  const directory = await directoryFor(deps.db, ability)
  const units = filter.unit === '' ? null : unitsWithin(directory, filter.unit)
  const today = deps.clock.today()
  return {ability, filter, directory, today, asked: {units, until: foreseenUntil(today)}}
}

async function readContracts(ctx: Ctx, deps: Deps, after: DayPlace | null) {
  const {db} = deps
  const {ability, filter, directory, today, asked: params} = await readRequest(ctx, deps)
  const reading = {...params, may: 'read' as const}
  const found = await contractRows(db, ability, reading, {tab: filter.tab, after, limit: pageSize + 1})
  const rows = found.slice(0, pageSize)
  const ids = idsOf(rows)
  return {
    rows,
    later: found.length > pageSize,
    counts: await countContracts(db, ability, reading),
    contracts: await contractsOf(db, ids),
    renewals: await ordersUnderWay(db, ability, ids, ['renew']),
    filter,
    directory,
    today,
  }
}

async function filtersOf(ctx: Ctx, deps: Deps) {
  const {filter, directory} = await readRequest(ctx, deps)
  const t = translatorFor(ctx)
  return {
    list: t('personnel.contract.many'),
    back: withQuery(contractsPath, fieldsOf(filter)),
    chosen: {unit: filter.unit},
    count: filter.unit ? 1 : 0,
    keep: [{name: 'tab', value: filter.tab}],
    filters: [unitFilter(directory)],
  }
}

async function sheetOf(ctx: Ctx, deps: Deps): Promise<Sheet> {
  const {ability, filter, directory, today, asked: params} = await readRequest(ctx, deps)
  if (!canSome(ability, 'export', 'Official')) throw notFound()
  return contractSheet(deps, ctx.state.caller, {question: params, filter, directory, today}, translatorFor(ctx))
}
