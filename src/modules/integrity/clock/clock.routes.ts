import type {Deps} from '#core'
import {notFound} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, pageHead, pagerOf, type Routes, translatorFor, withQuery} from '#web'
import {docketTabs, hasLists} from '../docket/tabs.ts'
import {clocksByDay, pageSize, wordingOf} from './clock.page.ts'
import {clocksPath, owners} from './clock.ts'
import {watchedBy} from './ticking.ts'

export function clockRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: clocksPath, view: 'integrity/clock/index', page: (ctx) => loadClocks(ctx, deps)})
}

async function loadClocks(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  if (!hasLists(caller.ability)) throw notFound()
  const t = translatorFor(ctx)
  const whose = owners.find((each) => each === ctx.query.whose) ?? null
  const page = /^[1-9]\d{0,5}$/.test(String(ctx.query.page)) ? Number(ctx.query.page) : 1
  const [watched, wording] = await Promise.all([watchedBy(deps, caller), wordingOf(deps, lang, t)])
  const found = clocksByDay(watched, {whose, skip: (page - 1) * pageSize}, wording)
  const next = found.total > page * pageSize ? withQuery(clocksPath, {whose, page: page + 1}) : null
  return {
    ...pageHead(t('deadline.title')),
    ...docketTabs(caller.ability, clocksPath, t),
    sentence: t('deadline.sentence', {total: found.total, overdue: found.overdue, today: wording.today}),
    owners: [null, ...owners].map((each) => ({
      label: t(`deadline.whose.${each ?? 'all'}`),
      href: withQuery(clocksPath, {whose: each}),
      current: each === whose,
    })),
    only: whose && t(`deadline.whose.${whose}`),
    ...found,
    pager: pagerOf(page > 1 ? withQuery(clocksPath, {whose}) : null, next),
    empty: {why: t('deadline.none'), todo: t('deadline.noneWhy'), action: null},
  }
}
