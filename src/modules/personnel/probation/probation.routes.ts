import {canSome, type Parts} from '#core'
import {notFound} from '#lib'
import {takeSheet} from '#services/exports'
import {type Ctx, filtersPage, isFetched, queryOf, type Routes, show, wordsFor} from '#web'
import {readPlace} from '../day-place.ts'
import {pageSize, unitsWithin} from '../official/list/list.ts'
import {ordersUnderWay} from '../order/list/list.store.ts'
import {addressOf} from '../position/position-list.ts'
import {directoryFor} from '../unit/unit-directory.ts'
import {unitFilter} from '../unit/unit-filter.ts'
import {before, inOrder, type Probation, probationsPage, type Reading, within} from './probation.page.ts'
import {onProbation} from './probation.store.ts'
import {fieldsOf, probationLaw, probationsAddress, readProbationFilter} from './probation.ts'
import {probationSheet} from './probation-workbook.ts'

/** The civil servants on probation and their next evaluations, as a page and a workbook. */
export function probationRoutes(router: Routes, parts: Parts): void {
  router.get(probationsAddress, (ctx) => showProbations(ctx as Ctx, parts))
  router.get(`${probationsAddress}/filters`, (ctx) => showFilters(ctx as Ctx, parts))
  router.get(`${probationsAddress}/export.xlsx`, (ctx) => sendWorkbook(ctx as Ctx, parts))
}

async function readAll(ctx: Ctx, parts: Parts, may: 'read' | 'export') {
  const {db} = parts
  const {caller, lang} = ctx.state
  const {ability} = caller
  if (!canSome(ability, may, 'Official')) throw notFound()
  const filter = readProbationFilter(queryOf(ctx))
  const directory = await directoryFor(db, ability)
  const units = filter.unit === '' ? null : unitsWithin(directory, filter.unit)
  const law = await probationLaw(parts)
  const today = parts.clock.today()
  const all = inOrder(await onProbation(db, ability, {units, may}), law, today)
  const readingOf = async (rows: readonly Probation[]): Promise<Reading> => {
    const ids = rows.map(({id}) => id)
    const orders = await ordersUnderWay(db, ability, ids, ['probation-passed', 'probation-failed'])
    return {law, filter, directory, today, ability, orders, lang, t: wordsFor(ctx)}
  }
  return {all, filter, readingOf}
}

async function showProbations(ctx: Ctx, parts: Parts): Promise<void> {
  const {all, filter, readingOf} = await readAll(ctx, parts, 'read')
  const after = readPlace(queryOf(ctx).after ?? '')
  const rest = within(all, filter.tab).filter((row) => after === null || before(after, row) < 0)
  const rows = rest.slice(0, pageSize)
  const page = probationsPage(all, rows, rest.length > pageSize, await readingOf(rows))
  show(ctx, parts, 'personnel/official/probations', page)
}

async function showFilters(ctx: Ctx, parts: Parts): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Official')) throw notFound()
  const filter = readProbationFilter(queryOf(ctx))
  const t = wordsFor(ctx)
  const place = {
    list: t('personnel.probation.many'),
    action: probationsAddress,
    back: addressOf(probationsAddress, fieldsOf(filter)),
    chosen: {unit: filter.unit},
    count: filter.unit ? 1 : 0,
    keep: [{name: 'tab', value: filter.tab}],
    fetched: isFetched(ctx),
  }
  show(ctx, parts, 'filters', filtersPage(place, [unitFilter(await directoryFor(parts.db, ability))], t))
}

async function sendWorkbook(ctx: Ctx, parts: Parts): Promise<void> {
  const {all, filter, readingOf} = await readAll(ctx, parts, 'export')
  const rows = within(all, filter.tab)
  const sheet = probationSheet(rows, ctx.state.caller, await readingOf(rows))
  const taken = await takeSheet(parts, ctx.state.caller, sheet, {form: 'xlsx'})
  ctx.attachment(`${sheet.name}.xlsx`)
  ctx.body = Buffer.from(taken?.bytes ?? [])
}
