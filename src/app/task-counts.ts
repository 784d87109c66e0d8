// The task counts in the navigation, and the next task suggested after a form is saved. The counts are cached, because
// calculating them costs as much as the Today page.

import type {Ability, Deps} from '#core'
import {buildTaskQueue, collectAvailableTasks, type QueuedTask, type Task} from '#services/tasks'
import {
  type Ctx,
  findNavEntry,
  hasFlash,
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
  /** The number of queued items of each task type, by label key. */
  totals: ReadonlyMap<string, number>
  /** The paths that the queued tasks link to. */
  forms: ReadonlySet<string>
  /** The path of the form that the user last submitted after the counts were cached. */
  sentTo?: string
  ability: WeakRef<Ability>
  until: number
}

const byAccount = new Map<string, CachedCounts>()

const pathOf = (href: string) => href.replace(/[?#].*/, '')

const addressOf = ({href, form = href}: Task) => form

/** Finds the navigation menu entry whose task counter includes a task with this URL. */
export const findTaskNavEntry = (href: string, entries: readonly NavEntry[]): NavEntry | null =>
  findNavEntry(pathOf(href), entries)

function totalsByKind(queue: readonly QueuedTask[]): Map<string, number> {
  const totals = new Map<string, number>()
  for (const {label, count = 1} of queue) totals.set(label.key, (totals.get(label.key) ?? 0) + count)
  return totals
}

/**
 * Chooses the task to suggest: the next step of the current record, another task of the type just finished, or else the
 * first in the queue. Suggests nothing after a change unrelated to the queue, such as adding the third of ten agenda
 * items.
 */
function findNextTask(path: string, queue: readonly QueuedTask[], before?: CachedCounts): QueuedTask | undefined {
  const nextStep = queue.find(({isNextStep, href}) => isNextStep && href === path)
  if (nextStep) return nextStep
  const totals = totalsByKind(queue)
  const finished = [...(before?.totals ?? [])].filter(([key, total]) => (totals.get(key) ?? 0) < total)
  if (before && finished.length === 0 && !before.forms.has(before.sentTo ?? '')) return undefined
  const visited = [path, before?.sentTo]
  const others = queue.filter((task) => task.section !== 'later' && !visited.includes(pathOf(addressOf(task))))
  return others.find(({label}) => finished.some(([key]) => key === label.key)) ?? others[0]
}

function offerNextTask(ctx: Pick<Ctx, 'state' | 'path'>, queue: readonly QueuedTask[], before?: CachedCounts): void {
  const next = findNextTask(ctx.path, queue, before)
  if (next) ctx.state.nextTask = {label: next.verb ?? next.label, about: next.about ?? null, href: addressOf(next)}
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
  const forms = new Set(queue.map((task) => pathOf(addressOf(task))))
  byAccount.set(account.id, {counts, totals: totalsByKind(queue), forms, ability: new WeakRef(caller.ability), until})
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
      const sentTo = ctx.path
      return next().finally(() => Object.assign(byAccount.get(account.id) ?? {}, {until: 0, sentTo}))
    }
    // `wasRedirectedAfterChange` also detects a change saved by another process in a cluster.
    const isStale = !isSameReader || performance.now() > cached.until || wasRedirectedAfterChange(ctx)
    if (isStale && ctx.path !== '/' && !caller.actor.token && wantsPage(ctx)) {
      const {tasks} = await collectAvailableTasks(deps, caller)
      const queue = buildTaskQueue(tasks, deps.clock.today())
      cacheNavCounts(ctx, deps, {tasks, queue})
      // Suggest a next task only after the user has saved a form. `wasRedirectedAfterChange` is also true just after sign-in, so a
      // flash message or a recorded form path (`sentTo`) is required.
      if (hasFlash(ctx) || (wasRedirectedAfterChange(ctx) && cached?.sentTo)) offerNextTask(ctx, queue, cached)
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
