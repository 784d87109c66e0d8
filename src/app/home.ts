// The first page, 'Today'. It collects the tiles and tasks of all modules through their hooks.

import type {Deps, Module} from '#core'
import {decisionsPath, requestsToSign} from '#services/approvals'
import {collectTasks} from '#services/tasks'
import {type Ctx, entriesFor, show, translatorFor, wantsJson} from '#web'
import {fieldsForPrograms} from './home-json.ts'
import {rememberCounts, showCounts} from './task-counts.ts'
import {todayPage} from './today.page.ts'

export const home: Module = {
  name: 'home',
  middleware: showCounts,
  pages: {
    under: [''],
    read: async () => (router, deps) => void router.get('/', (ctx) => showHome(ctx, deps)),
  },
  nav: [{label: 'layout.today', href: '/', group: 'work', order: 1, under: ['/line'], shows: () => true}],
}

async function showHome(ctx: Ctx, deps: Deps): Promise<void> {
  const {lang, caller} = ctx.state
  const found = await collectTasks(deps, caller)
  const signs = found.tiles.some(({href}) => href === decisionsPath)
  const [toSign = null] = signs ? await requestsToSign(deps, caller) : []
  const entries = entriesFor(deps, caller)
  const reader = {actor: caller.actor, today: deps.clock.today(), lang, t: translatorFor(ctx)}
  const page = todayPage({...found, toSign, entries}, reader)
  if (wantsJson(ctx)) return show(ctx, deps, 'home', {...page, ...(await fieldsForPrograms(ctx, deps, found))})
  rememberCounts(ctx, deps, found)
  show(ctx, deps, 'home', page)
}
