import type {Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, queryOf, type Routes, show, translatorFor} from '#web'
import {hasLists} from '../tabs.ts'
import {docketsPage} from './list.page.ts'
import {listed} from './list.store.ts'
import {type ListName, lists, parseQuery} from './list.ts'

export function docketListRoutes(router: Routes, deps: Deps): void {
  for (const list of ['complaints', 'cases'] as const) router.get(lists[list], (ctx) => showList(ctx, deps, list))
}

async function showList(ctx: Ctx, deps: Deps, list: ListName): Promise<void> {
  const {ability} = ctx.state.caller
  if (!hasLists(ability)) throw notFound()
  const params = parseQuery(list, queryOf(ctx))
  const found = await listed(deps.db, ability, params)
  show(ctx, deps, 'integrity/docket/index', docketsPage(found, params, ability, deps.clock.today(), translatorFor(ctx)))
}
