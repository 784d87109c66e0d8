// The counts in the navigation. They are cached, because working them out costs as much as Today itself.

import type {Ability, Deps} from '#core'
import {availableTasks, type Task, toDo} from '#services/tasks'
import {
  type Ctx,
  entriesFor,
  entryAt,
  followsChange,
  type Middleware,
  type NavCounts,
  type State,
  wantsJson,
} from '#web'

/** What others have done shows after this time at the latest. The reader's own changes show at once. */
const freshForMs = 5 * 60_000

const mostAccounts = 5000

type Cached = {counts: NavCounts; ability: WeakRef<Ability>; until: number}

const byAccount = new Map<string, Cached>()

export function rememberCounts({state}: {state: State}, deps: Deps, tasks: readonly Task[]): void {
  const {account, caller} = state
  if (!account) return
  const entries = entriesFor(deps, caller)
  const counts = new Map<string, number>()
  for (const {href, count, dueOn} of toDo(tasks)) {
    const entry = entryAt(href.replace(/[?#].*/, ''), entries)
    // what is due later does not wait yet
    const isAhead = count === undefined && dueOn && dueOn > deps.clock.today()
    if (entry && !isAhead) counts.set(entry.href, (counts.get(entry.href) ?? 0) + (count ?? 1))
  }
  if (byAccount.size >= mostAccounts) byAccount.clear()
  byAccount.set(account.id, {counts, ability: new WeakRef(caller.ability), until: performance.now() + freshForMs})
  state.navCounts = counts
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
    if (isStale && ctx.path !== '/' && !caller.actor.token && wantsPage(ctx))
      rememberCounts(ctx, deps, (await availableTasks(deps, caller)).tasks)
    return next()
  }
