import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {takeSheet} from '#services/exports'
import {type Ctx, filtersPage, isFetched, queryOf, type Routes, show, translatorFor} from '#web'
import {readPlace} from '../day-place.ts'
import {pageSize, unitsWithin} from '../official/list/list.ts'
import {ordersUnderWay} from '../order/list/list.store.ts'
import {pathOf} from '../position/position-list.ts'
import {directoryFor} from '../unit/unit-directory.ts'
import {unitFilter} from '../unit/unit-filter.ts'
import {before, inOrder, type Probation, probationsPage, type Reading, within} from './probation.page.ts'
import {onProbation} from './probation.store.ts'
import {fieldsOf, probationLaw, probationsPath, readProbationFilter} from './probation.ts'
import {probationSheet} from './probation-workbook.ts'

/** The civil servants on probation and their next evaluations, as a page and a workbook. */
export function probationRoutes(router: Routes, deps: Deps): void {
  router.get(probationsPath, (ctx) => showProbations(ctx, deps))
  router.get(`${probationsPath}/filters`, (ctx) => showFilters(ctx, deps))
  router.get(`${probationsPath}/export.xlsx`, (ctx) => sendWorkbook(ctx, deps))
}

async function readAll(ctx: Ctx, deps: Deps, may: 'read' | 'export') {
  const {db} = deps
  const {caller, lang} = ctx.state
  const {ability} = caller
  if (!canSome(ability, may, 'Official')) throw notFound()
  const filter = readProbationFilter(queryOf(ctx))
  const directory = await directoryFor(db, ability)
  const units = filter.unit === '' ? null : unitsWithin(directory, filter.unit)
  const law = await probationLaw(deps)
  const today = deps.clock.today()
  const all = inOrder(await onProbation(db, ability, {units, may}), law, today)
  const readingOf = async (rows: readonly Probation[]): Promise<Reading> => {
    const ids = rows.map(({id}) => id)
    const orders = await ordersUnderWay(db, ability, ids, ['probation-passed', 'probation-failed'])
    return {law, filter, directory, today, ability, orders, lang, t: translatorFor(ctx)}
  }
  return {all, filter, readingOf}
}

async function showProbations(ctx: Ctx, deps: Deps): Promise<void> {
  const {all, filter, readingOf} = await readAll(ctx, deps, 'read')
  const after = readPlace(queryOf(ctx).after ?? '')
  const rest = within(all, filter.tab).filter((row) => after === null || before(after, row) < 0)
  const rows = rest.slice(0, pageSize)
  const page = probationsPage(all, rows, rest.length > pageSize, await readingOf(rows))
  show(ctx, deps, 'personnel/official/probations', page)
}

async function showFilters(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Official')) throw notFound()
  const filter = readProbationFilter(queryOf(ctx))
  const t = translatorFor(ctx)
  const place = {
    list: t('personnel.probation.many'),
    action: probationsPath,
    back: pathOf(probationsPath, fieldsOf(filter)),
    chosen: {unit: filter.unit},
    count: filter.unit ? 1 : 0,
    keep: [{name: 'tab', value: filter.tab}],
    fetched: isFetched(ctx),
  }
  show(ctx, deps, 'filters', filtersPage(place, [unitFilter(await directoryFor(deps.db, ability))], t))
}

async function sendWorkbook(ctx: Ctx, deps: Deps): Promise<void> {
  const {all, filter, readingOf} = await readAll(ctx, deps, 'export')
  const rows = within(all, filter.tab)
  const sheet = probationSheet(rows, ctx.state.caller, await readingOf(rows))
  const taken = await takeSheet(deps, ctx.state.caller, sheet, {form: 'xlsx'})
  ctx.attachment(`${sheet.name}.xlsx`)
  ctx.body = Buffer.from(taken?.bytes ?? [])
}
