import {canSome, type Deps} from '#core'
import {forbidden} from '#lib'
import {takeSheet} from '#services/exports'
import {fullName} from '#thai'
import {type Ctx, isFetched, queryOf, type Routes, show, translatorFor} from '#web'
import {officialsNamed} from '../../position/position.store.ts'
import {readPlace} from '../../position/position-list.ts'
import {directoryFor} from '../../unit/unit-directory.ts'
import {countLines} from '../order.store.ts'
import {ordersPath} from '../order.ts'
import {orderFiltersPage, ordersPage} from './list.page.ts'
import {countOrders, listOrders, yearsOfOrders} from './list.store.ts'
import {pageSize, readOrderFilter} from './list.ts'
import {ordersSheet} from './workbook.ts'

/** The list of orders, its filters, and its export. */
export function orderListRoutes(router: Routes, deps: Deps): void {
  router.get(ordersPath, (ctx) => showOrders(ctx, deps))
  router.get(`${ordersPath}/filters`, (ctx) => showFilters(ctx, deps))
  router.get(`${ordersPath}/export.xlsx`, (ctx) => sendWorkbook(ctx, deps))
}

function readerOf(ctx: Ctx) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Order')) throw forbidden()
  return ability
}

async function showOrders(ctx: Ctx, deps: Deps): Promise<void> {
  const ability = readerOf(ctx)
  const {db} = deps
  const query = queryOf(ctx)
  const filter = readOrderFilter(query)
  const from = readPlace(query.after)
  const rows = await listOrders(db, ability, filter, {from, limit: pageSize + 1})
  const ids = rows.map(({id}) => id)
  const {officialId} = filter
  const official = officialId === null ? undefined : (await officialsNamed(db, ability, [officialId])).get(officialId)
  const read = {
    rows,
    counts: await countLines(db, ids),
    filter,
    official: official ? fullName(official) : null,
    total: await countOrders(db, ability, filter),
    onFirst: from === null,
  }
  show(ctx, deps, 'personnel/order/index', ordersPage(read, ctx.state.caller, translatorFor(ctx)))
}

async function showFilters(ctx: Ctx, deps: Deps): Promise<void> {
  const years = await yearsOfOrders(deps.db, readerOf(ctx))
  const filter = readOrderFilter(queryOf(ctx))
  show(ctx, deps, 'filters', orderFiltersPage(filter, years, isFetched(ctx), translatorFor(ctx)))
}

async function sendWorkbook(ctx: Ctx, deps: Deps): Promise<void> {
  const ability = readerOf(ctx)
  const [unitId = ''] = (await directoryFor(deps.db, ability)).keys()
  const sheet = ordersSheet(deps, ability, readOrderFilter(queryOf(ctx)), unitId, translatorFor(ctx))
  const taken = await takeSheet(deps, ctx.state.caller, sheet, {form: 'xlsx'})
  ctx.attachment(`${sheet.name}.xlsx`)
  ctx.body = Buffer.from(taken?.bytes ?? [])
}
