// The centre's desk page, which lists the waiting matters by status.

import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {formatNumber} from '#thai'
import {type Ctx, getPageViewerContext, pageHead, type Routes, show, translatorFor} from '#web'
import {newMatterPath} from '../entry/entry.ts'
import {buildOutboxViewModel} from '../entry/outbox.ts'
import {findMatterTrackingUrl} from '../entry/receipt.page.ts'
import {buildMatterListItem} from '../list/list.page.ts'
import {matterListPath, noDistrictFilter} from '../list/list.ts'
import {centreHomePath, matterSubject, openMatterStates} from '../matter/matter.ts'
import {openMattersImportPath} from '../opening/opening.ts'
import {buildCentreDashboardCards} from './cards.ts'
import {loadMatterQueueSummary} from './desk.store.ts'
import {centreTabs} from './tabs.ts'

export function deskRoutes(router: Routes, deps: Deps): void {
  router.get(centreHomePath, (ctx) => showDesk(ctx, deps))
}

async function showDesk(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  if (!canSome(ability, 'know', matterSubject)) throw notFound()
  const {counts, first} = await loadMatterQueueSummary(deps.db, ability)
  const countOf = (state: string) => Number(counts.find((each) => each.state === state)?.count ?? 0)
  const sum = (name: 'count' | 'unplaced' | 'unasked') => counts.reduce((all, each) => all + Number(each[name]), 0)
  const canEdit = canSome(ability, 'edit', matterSubject)
  show(ctx, deps, 'damrongtham/desk/index', {
    ...pageHead(t('desk.title')),
    lead: t('desk.lead', {count: sum('count')}),
    add: canEdit ? newMatterPath : null,
    opening: canEdit ? openMattersImportPath : null,
    outbox: canEdit
      ? buildOutboxViewModel(deps.keys, ctx.state.caller.actor, await findMatterTrackingUrl(ctx, deps))
      : null,
    tabs: centreTabs(ability, centreHomePath, t),
    cards: await buildCentreDashboardCards(deps.db, counts, getPageViewerContext(ctx, deps)),
    tiles: openMatterStates.map((state) => ({
      state,
      label: t(`matter.state.${state}`),
      value: formatNumber(countOf(state)),
      note: null,
      href: matterListPath({state}),
      tone: countOf(state) === 0 ? 'neutral' : state === 'sent' ? 'info' : 'attention',
    })),
    unplaced:
      sum('unplaced') > 0
        ? {count: sum('unplaced'), href: matterListPath({state: 'open', district: noDistrictFilter})}
        : null,
    unasked:
      canEdit && sum('unasked') > 0
        ? {count: sum('unasked'), href: matterListPath({state: 'open', concern: 'unasked'})}
        : null,
    groups: first
      .filter(({rows}) => rows.length > 0)
      .map(({state, rows}) => ({
        state,
        heading: t(`matter.state.${state}`),
        items: rows.map((row) => buildMatterListItem(row, t)),
        all: countOf(state) > rows.length ? {count: countOf(state), href: matterListPath({state})} : null,
      })),
    empty: {why: t('desk.nothingWaits'), todo: null, action: null},
  })
}
