// The counts in the navigation, and the task that is offered after a form was saved. The counts are cached, because
// working them out costs as much as Today itself.

import type {Ability, Deps} from '#core'
import {availableTasks, buildQueue, type QueuedTask, type Task} from '#services/tasks'
import {
  type Ctx,
  entriesFor,
  entryAt,
  followsChange,
  type Middleware,
  type NavCounts,
  type NavEntry,
  type State,
  wantsJson,
} from '#web'

/** What others have done shows after this time at the latest. The reader's own changes show at once. */
const freshForMs = 5 * 60_000

const mostAccounts = 5000

/** `totals`: how many things of each kind were in the queue, by the key of their label. */
type Cached = {counts: NavCounts; totals: ReadonlyMap<string, number>; ability: WeakRef<Ability>; until: number}

const byAccount = new Map<string, Cached>()

const pathOf = (href: string) => href.replace(/[?#].*/, '')

/** The entry of the navigation under which a task is counted. */
export const entryOf = (href: string, entries: readonly NavEntry[]): NavEntry | null => entryAt(pathOf(href), entries)

function totalsByKind(queue: readonly QueuedTask[]): Map<string, number> {
  const totals = new Map<string, number>()
  for (const {label, count = 1} of queue) totals.set(label.key, (totals.get(label.key) ?? 0) + count)
  return totals
}

/** Offers another task of the kind that the reader has just finished, or else the first of the queue. */
function offerNextTask(
  ctx: Pick<Ctx, 'state' | 'path'>,
  queue: readonly QueuedTask[],
  before: Cached | undefined,
): void {
  const totals = totalsByKind(queue)
  const others = queue.filter(({section, href, form = href}) => section !== 'later' && pathOf(form) !== ctx.path)
  const next = others.find(({label: {key}}) => (totals.get(key) ?? 0) < (before?.totals.get(key) ?? 0)) ?? others[0]
  if (next)
    ctx.state.nextTask = {label: next.verb ?? next.label, about: next.about ?? null, href: next.form ?? next.href}
}

/** Returns the queue that was counted. */
export function rememberCounts({state}: {state: State}, deps: Deps, tasks: readonly Task[]): QueuedTask[] {
  const {account, caller} = state
  if (!account) return []
  const entries = entriesFor(deps, caller)
  const counts = new Map<string, number>()
  const add = (href: string, count: number) => {
    const entry = entryOf(href, entries)
    if (entry) counts.set(entry.href, (counts.get(entry.href) ?? 0) + count)
  }
  for (const {href} of tasks) add(href, 0)
  const queue = buildQueue(tasks, deps.clock.today())
  for (const {href, count = 1, isCounted} of queue) if (isCounted) add(href, count)
  if (byAccount.size >= mostAccounts) byAccount.clear()
  const until = performance.now() + freshForMs
  byAccount.set(account.id, {counts, totals: totalsByKind(queue), ability: new WeakRef(caller.ability), until})
  state.navCounts = counts
  return queue
}

/** Images, parts of pages and answers to programs have no navigation. */
const wantsPage = (ctx: Pick<Ctx, 'get' | 'accepts'>): boolean =>
  ctx.get('Accept').includes('text/html') && !wantsJson(ctx) && ctx.get('HX-Request') === ''

/** Gives every page the counts. They are worked out for the first, and again when they may have changed. */
export const showCounts = (deps: Deps): Middleware =>
  async function setCounts(ctx, next) {
    const {account, caller} = ctx.state
    if (!account) return next()
    const cached = byAccount.get(account.id)
    const isSameReader = cached !== undefined && cached.ability.deref() === caller.ability
    if (isSameReader) ctx.state.navCounts = cached.counts
    if (ctx.method !== 'GET') {
      // marked afterwards, or a page opened meanwhile would renew them before the change is saved
      return next().finally(() => Object.assign(byAccount.get(account.id) ?? {}, {until: 0}))
    }
    // `followsChange` also knows of a change that another program of a cluster has saved
    const isStale = !isSameReader || performance.now() > cached.until || followsChange(ctx)
    if (isStale && ctx.path !== '/' && !caller.actor.token && wantsPage(ctx)) {
      const queue = rememberCounts(ctx, deps, (await availableTasks(deps, caller)).tasks)
      if (followsChange(ctx)) offerNextTask(ctx, queue, cached)
    }
    return next()
  }
