import type {Parts} from '#core'
import {notFound} from '#lib'
import {type Ctx, queryOf, type Routes, show, wordsFor} from '#web'
import {hasLists} from '../tabs.ts'
import {listPage} from './list.page.ts'
import {listed} from './list.store.ts'
import {type ListName, lists, readAsked} from './list.ts'

export function listRoutes(router: Routes, parts: Parts): void {
  for (const list of ['complaints', 'cases'] as const)
    router.get(lists[list], (ctx) => showList(ctx as Ctx, parts, list))
}

async function showList(ctx: Ctx, parts: Parts, list: ListName): Promise<void> {
  const {ability} = ctx.state.caller
  if (!hasLists(ability)) throw notFound()
  const asked = readAsked(list, queryOf(ctx))
  const found = await listed(parts.db, ability, asked)
  show(ctx, parts, 'integrity/docket/index', listPage(found, asked, ability, parts.clock.today(), wordsFor(ctx)))
}
