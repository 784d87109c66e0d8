// The task counts in the navigation, and the next step of a record that was just saved. The counts are cached, because
// calculating them costs as much as the Today page.

import type {Ability, Deps} from '#core'
import {buildTaskQueue, collectAvailableTasks, type QueuedTask, type Task} from '#services/tasks'
import {
  type Ctx,
  findNavEntry,
  listNavEntries,
  type Middleware,
  type NavCounts,
  type NavEntry,
  type RequestState,
  wantsJson,
  wasRedirectedAfterChange,
} from '#web'

/**
 * How long counts are cached, and so the longest delay before other users' changes appear. The user's own changes
 * appear immediately.
 */
const freshForMs = 5 * 60_000

const maxCachedAccounts = 5000

type CachedCounts = {
  counts: NavCounts
  ability: WeakRef<Ability>
  until: number
}

const byAccount = new Map<string, CachedCounts>()

const pathOf = (href: string) => href.replace(/[?#].*/, '')

/** Finds the navigation menu entry whose task counter includes a task with this URL. */
export const findTaskNavEntry = (href: string, entries: readonly NavEntry[]): NavEntry | null =>
  findNavEntry(pathOf(href), entries)

/** Offers the next step of the record whose page is being opened. Other work stays on Today. */
function offerNextStep(ctx: Pick<Ctx, 'state' | 'path'>, queue: readonly QueuedTask[]): void {
  const next = queue.find(({isNextStep, href}) => isNextStep && href === ctx.path)
  if (next) ctx.state.nextStep = {label: next.verb ?? next.label, href: next.form ?? next.href}
}

/** Calculates and caches the user's navigation counts. */
export function cacheNavCounts(
  {state}: {state: RequestState},
  deps: Deps,
  {tasks, queue}: {tasks: readonly Task[]; queue: readonly QueuedTask[]},
): void {
  const {account, caller} = state
  if (!account) return
  const entries = listNavEntries(deps, caller)
  const counts = new Map<string, number>()
  const countsByHref = new Map(tasks.map(({href}) => [href, 0]))
  for (const {href, count = 1, isCounted} of queue)
    if (isCounted) countsByHref.set(href, (countsByHref.get(href) ?? 0) + count)
  for (const [href, count] of countsByHref) {
    const entry = findTaskNavEntry(href, entries)
    if (entry) counts.set(entry.href, (counts.get(entry.href) ?? 0) + count)
  }
  if (byAccount.size >= maxCachedAccounts) byAccount.clear()
  const until = performance.now() + freshForMs
  byAccount.set(account.id, {counts, ability: new WeakRef(caller.ability), until})
  state.navCounts = counts
}

/** Returns whether the request is for a full HTML page. Images, page fragments and API responses have no navigation. */
const wantsPage = (ctx: Pick<Ctx, 'get' | 'accepts'>): boolean =>
  ctx.get('Accept').includes('text/html') && !wantsJson(ctx) && ctx.get('HX-Request') === ''

/** Middleware that adds the navigation counts to every page, recalculating them when they may have changed. */
export const navCountsMiddleware = (deps: Deps): Middleware =>
  async function setCounts(ctx, next) {
    const {account, caller} = ctx.state
    if (!account) return next()
    const cached = byAccount.get(account.id)
    const isSameReader = cached !== undefined && cached.ability.deref() === caller.ability
    if (isSameReader) ctx.state.navCounts = cached.counts
    if (ctx.method !== 'GET') {
      // Invalidate the counts after the request, or a page opened in the meantime would refresh them before the change
      // is saved.
      return next().finally(() => Object.assign(byAccount.get(account.id) ?? {}, {until: 0}))
    }
    // `wasRedirectedAfterChange` also detects a change saved by another process in a cluster.
    const isStale = !isSameReader || performance.now() > cached.until || wasRedirectedAfterChange(ctx)
    if (isStale && ctx.path !== '/' && !caller.actor.token && wantsPage(ctx)) {
      const {tasks} = await collectAvailableTasks(deps, caller)
      const queue = buildTaskQueue(tasks, deps.clock.today())
      cacheNavCounts(ctx, deps, {tasks, queue})
      if (wasRedirectedAfterChange(ctx)) offerNextStep(ctx, queue)
    }
    return next()
  }

/**
 * Middleware that finds which of the user's inboxes are empty, so that the navigation menu can hide them. The result is
 * cached. Items reach an inbox through other users' actions, so the user's own changes do not clear the cache.
 */
export function hideEmptyInboxes(deps: Deps): Middleware {
  const cache = new Map<string, {paths: ReadonlySet<string>; until: number}>()
  return async function setEmptyInboxes(ctx, next) {
    const {account, caller} = ctx.state
    if (!account || caller.actor.token) return next()
    const key = [account.id, ...caller.actor.grants.map(({role}) => role)].join()
    if (ctx.method === 'GET' && performance.now() > (cache.get(key)?.until ?? 0) && wantsPage(ctx)) {
      const paths = new Set<string>()
      for (const {href, isEmptyInbox} of listNavEntries(deps, caller))
        if (await isEmptyInbox?.(deps.db, caller)) paths.add(href)
      if (cache.size >= maxCachedAccounts) cache.clear()
      cache.set(key, {paths, until: performance.now() + freshForMs})
    }
    const cached = cache.get(key)
    if (cached) ctx.state.emptyInboxes = cached.paths
    return next()
  }
}
