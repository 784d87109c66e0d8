import type {Deps} from '#core'
import {notFound} from '#lib'
import {buildPager, type Ctx, pageHead, type Routes, show, translatorFor, withQuery} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {canListDockets, docketTabs} from '../docket/tabs.ts'
import {deadlinePageSize, groupDeadlinesByDate, loadDeadlineDisplayContext} from './clock.page.ts'
import {deadlineOwners, docketDeadlinesPath} from './clock.ts'
import {listDocketsWithDeadlines} from './unmet-deadlines.ts'

export function docketDeadlineRoutes(router: Routes, deps: Deps): void {
  router.get(docketDeadlinesPath, async (ctx) =>
    show(ctx, deps, 'integrity/clock/index', await loadDeadlinesPage(ctx, deps)),
  )
}

async function loadDeadlinesPage(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  if (!canListDockets(caller.ability)) throw notFound()
  const t = translatorFor(ctx)
  const {whose = null} = readFilters(ctx.query, {whose: choiceFilter(deadlineOwners)})
  const page = /^[1-9]\d{0,5}$/.test(String(ctx.query.page)) ? Number(ctx.query.page) : 1
  const [watched, wording] = await Promise.all([
    listDocketsWithDeadlines(deps, caller),
    loadDeadlineDisplayContext(deps, lang, t),
  ])
  const found = groupDeadlinesByDate(watched, {whose, skip: (page - 1) * deadlinePageSize}, wording)
  const next = found.total > page * deadlinePageSize ? withQuery(docketDeadlinesPath, {whose, page: page + 1}) : null
  return {
    ...pageHead(t('deadline.title')),
    ...docketTabs(caller.ability, docketDeadlinesPath, t),
    sentence: t('deadline.sentence', {total: found.total, overdue: found.overdue, today: wording.today}),
    owners: [null, ...deadlineOwners].map((each) => ({
      label: t(`deadline.whose.${each ?? 'all'}`),
      href: withQuery(docketDeadlinesPath, {whose: each}),
      current: each === whose,
    })),
    only: whose && t(`deadline.whose.${whose}`),
    ...found,
    pager: buildPager(page > 1 ? withQuery(docketDeadlinesPath, {whose}) : null, next),
    empty: {why: t('deadline.none'), todo: t('deadline.noneWhy'), action: null},
  }
}
