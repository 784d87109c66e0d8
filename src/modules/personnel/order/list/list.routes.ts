import {canSome, type Deps} from '#core'
import {forbidden, idsOf} from '#lib'
import {listRoutes, type Sheet} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, queryOf, type Routes, translatorFor} from '#web'
import {officialsNamed} from '../../position/position.store.ts'
import {readPlace} from '../../position/position-list.ts'
import {directoryFor} from '../../unit/unit-directory.ts'
import {countLines} from '../order.store.ts'
import {ordersPath} from '../order.ts'
import {reinstatementsIn} from '../reinstatement.ts'
import {orderFilters, ordersPage} from './list.page.ts'
import {countOrders, listOrders, yearsOfOrders} from './list.store.ts'
import {pageSize, readOrderFilter} from './list.ts'
import {ordersSheet} from './workbook.ts'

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

async function pageOf(ctx: Ctx, deps: Deps) {
  const ability = allowedAbility(ctx)
  const {db} = deps
  const query = queryOf(ctx)
  const filter = readOrderFilter(query)
  const from = readPlace(query.after)
  const rows = await listOrders(db, ability, filter, {from, limit: pageSize + 1})
  const ids = idsOf(rows)
  const {officialId} = filter
  const official = officialId === null ? undefined : (await officialsNamed(db, ability, [officialId])).get(officialId)
  const read = {
    rows,
    counts: await countLines(db, ids),
    reinstatements: await reinstatementsIn(db, rows),
    filter,
    official: official ? fullName(official) : null,
    total: await countOrders(db, ability, filter),
    onFirst: from === null,
  }
  return ordersPage(read, ctx.state.caller, translatorFor(ctx))
}

async function filtersOf(ctx: Ctx, deps: Deps) {
  const years = await yearsOfOrders(deps.db, allowedAbility(ctx))
  const filter = readOrderFilter(queryOf(ctx))
  return orderFilters(filter, years, translatorFor(ctx))
}

async function sheetOf(ctx: Ctx, deps: Deps): Promise<Sheet> {
  const ability = allowedAbility(ctx)
  const [unitId = ''] = (await directoryFor(deps.db, ability)).keys()
  return ordersSheet(deps, ability, readOrderFilter(queryOf(ctx)), unitId, translatorFor(ctx))
}
