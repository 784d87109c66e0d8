import type {Deps} from '#core'
import {notFound} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, queryOf, type Routes, translatorFor} from '#web'
import {hasLists} from '../tabs.ts'
import {docketsPage} from './list.page.ts'
import {listed} from './list.store.ts'
import {type ListName, lists, parseQuery} from './list.ts'

export function docketListRoutes(router: Routes, deps: Deps): void {
  for (const list of ['complaints', 'cases'] as const)
    listRoutes(router, deps, {
      path: lists[list],
      view: 'integrity/docket/index',
      page: (ctx) => loadList(ctx, deps, list),
    })
}

async function loadList(ctx: Ctx, deps: Deps, list: ListName) {
  const {ability} = ctx.state.caller
  if (!hasLists(ability)) throw notFound()
  const params = parseQuery(list, queryOf(ctx))
  const found = await listed(deps.db, ability, params)
  return docketsPage(found, params, ability, deps.clock.today(), translatorFor(ctx))
}
