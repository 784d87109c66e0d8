import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {takeSheet} from '#services/exports'
import {type Ctx, filtersPage, isFetched, queryOf, type Routes, show, translatorFor} from '#web'
import {type DayPlace, readPlace} from '../day-place.ts'
import {contractsOf} from '../entry/entry.store.ts'
import {pageSize, unitsWithin} from '../official/list/list.ts'
import {ordersUnderWay} from '../order/list/list.store.ts'
import {pathOf} from '../position/position-list.ts'
import {directoryFor} from '../unit/unit-directory.ts'
import {unitFilter} from '../unit/unit-filter.ts'
import {contractsPage} from './contract.page.ts'
import {contractRows, countContracts} from './contract.store.ts'
import {contractsPath, fieldsOf, foreseenUntil, readContractFilter} from './contract.ts'
import {contractSheet} from './contract-workbook.ts'

/** The contracts that end soon, and whether their renewal is under way, as a page and a workbook. */
export function contractRoutes(router: Routes, deps: Deps): void {
  router.get(contractsPath, async (ctx) => {
    const after = readPlace(queryOf(ctx).after ?? '')
    const read = await readContracts(ctx, deps, after)
    show(ctx, deps, 'personnel/official/contracts', contractsPage(read, ctx.state.caller.ability, translatorFor(ctx)))
  })
  router.get(`${contractsPath}/filters`, (ctx) => showFilters(ctx, deps))
  router.get(`${contractsPath}/export.xlsx`, (ctx) => sendWorkbook(ctx, deps))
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
  const ids = rows.map(({id}) => id)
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

async function showFilters(ctx: Ctx, deps: Deps): Promise<void> {
  const {filter, directory} = await readRequest(ctx, deps)
  const t = translatorFor(ctx)
  const place = {
    list: t('personnel.contract.many'),
    action: contractsPath,
    back: pathOf(contractsPath, fieldsOf(filter)),
    chosen: {unit: filter.unit},
    count: filter.unit ? 1 : 0,
    keep: [{name: 'tab', value: filter.tab}],
    fetched: isFetched(ctx),
  }
  show(ctx, deps, 'filters', filtersPage(place, [unitFilter(directory)], t))
}

async function sendWorkbook(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, filter, directory, today, asked: params} = await readRequest(ctx, deps)
  if (!canSome(ability, 'export', 'Official')) throw notFound()
  const sheet = contractSheet(deps, ctx.state.caller, {question: params, filter, directory, today}, translatorFor(ctx))
  const taken = await takeSheet(deps, ctx.state.caller, sheet, {form: 'xlsx'})
  ctx.attachment(`${sheet.name}.xlsx`)
  ctx.body = Buffer.from(taken?.bytes ?? [])
}
