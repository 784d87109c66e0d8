// The counts in the navigation. They are worked out on Today and kept, because that costs as much as Today itself.

import type {Ability, Deps} from '#core'
import {type Collected, collectTasks, toDo} from '#services/tasks'
import {entriesFor, entryAt, followsChange, type Middleware, type NavCounts, type State, wantsJson} from '#web'

/** What others have done shows after this time at the latest. The reader's own changes show at once. */
const freshForMs = 5 * 60_000

const mostAccounts = 5000

type Cached = {counts: NavCounts; ability: WeakRef<Ability>; until: number}

const byAccount = new Map<string, Cached>()

export function rememberCounts({state}: {state: State}, deps: Deps, found: Collected): void {
  const {account, caller} = state
  if (!account) return
  const entries = entriesFor(deps, caller)
  const counts = new Map<string, number>()
  for (const {href, count, dueOn} of toDo(found)) {
    const entry = entryAt(href.replace(/[?#].*/, ''), entries)
    // what is due later does not wait yet
    const isAhead = count === null && dueOn && dueOn > deps.clock.today()
    if (entry && !isAhead) counts.set(entry.href, (counts.get(entry.href) ?? 0) + (count ?? 1))
  }
  if (byAccount.size >= mostAccounts) byAccount.clear()
  byAccount.set(account.id, {counts, ability: new WeakRef(caller.ability), until: performance.now() + freshForMs})
  state.navCounts = counts
}

/** Gives every other page the counts of somebody who has been on Today, and renews them when they may have changed. */
export const showCounts = (deps: Deps): Middleware =>
  async function setCounts(ctx, next) {
    const {account, caller} = ctx.state
    const cached = account && byAccount.get(account.id)
    if (!cached) return next()
    const isSameReader = cached.ability.deref() === caller.ability
    if (isSameReader) ctx.state.navCounts = cached.counts
    if (ctx.method !== 'GET') {
      // marked afterwards, or a page opened meanwhile would renew them before the change is saved
      return next().finally(() => Object.assign(byAccount.get(account.id) ?? cached, {until: 0}))
    }
    // `followsChange` also knows of a change that another program of a cluster has saved
    const isStale = !isSameReader || performance.now() > cached.until || followsChange(ctx)
    if (isStale && ctx.path !== '/' && !wantsJson(ctx) && ctx.get('HX-Request') === '')
      rememberCounts(ctx, deps, await collectTasks(deps, caller))
    return next()
  }
