// The centre's desk page, which lists the waiting matters by status.

import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {formatNumber} from '#thai'
import {type Ctx, pageHead, type Routes, readerOf, show, translatorFor} from '#web'
import {entryPath} from '../entry/entry.ts'
import {followAt} from '../entry/receipt.page.ts'
import {itemOf} from '../list/list.page.ts'
import {listPath, nowhere} from '../list/list.ts'
import {deskPath, matterSubject, openStates} from '../matter/matter.ts'
import {openingPath} from '../opening/opening.ts'
import {centreCards} from './cards.ts'
import {waiting} from './desk.store.ts'
import {centreTabs} from './tabs.ts'

export function deskRoutes(router: Routes, deps: Deps): void {
  router.get(deskPath, (ctx) => showDesk(ctx, deps))
}

async function showDesk(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  if (!canSome(ability, 'know', matterSubject)) throw notFound()
  const {counts, first} = await waiting(deps.db, ability)
  const countOf = (state: string) => Number(counts.find((each) => each.state === state)?.count ?? 0)
  const sum = (name: 'count' | 'unplaced' | 'unasked') => counts.reduce((all, each) => all + Number(each[name]), 0)
  const canEdit = canSome(ability, 'edit', matterSubject)
  show(ctx, deps, 'damrongtham/desk/index', {
    ...pageHead(t('desk.title')),
    lead: t('desk.lead', {count: sum('count')}),
    add: canEdit ? entryPath : null,
    opening: canEdit ? openingPath : null,
    outbox: canEdit ? {entry: entryPath, follow: await followAt(ctx, deps)} : null,
    tabs: centreTabs(ability, deskPath, t),
    cards: await centreCards(deps.db, counts, readerOf(ctx, deps)),
    tiles: openStates.map((state) => ({
      state,
      label: t(`matter.state.${state}`),
      value: formatNumber(countOf(state)),
      note: null,
      href: listPath({state}),
      tone: countOf(state) === 0 ? 'neutral' : state === 'sent' ? 'info' : 'attention',
    })),
    unplaced: sum('unplaced') > 0 ? {count: sum('unplaced'), href: listPath({state: 'open', district: nowhere})} : null,
    unasked:
      canEdit && sum('unasked') > 0
        ? {count: sum('unasked'), href: listPath({state: 'open', concern: 'unasked'})}
        : null,
    groups: first
      .filter(({rows}) => rows.length > 0)
      .map(({state, rows}) => ({
        state,
        heading: t(`matter.state.${state}`),
        items: rows.map((row) => itemOf(row, t)),
        all: countOf(state) > rows.length ? {count: countOf(state), href: listPath({state})} : null,
      })),
    empty: {why: t('desk.nothingWaits'), todo: null, action: null},
  })
}
