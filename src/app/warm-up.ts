// Warms up the application after startup, so that the first users do not wait for page code to load and permissions to
// be calculated.
import {flushCompileCache} from 'node:module'
import {type Deps, runReadOnlyRequest} from '#core'
import {getCachedActorAndAbility, maxCachedCallers, recentlySeenAccounts} from '#services/accounts'
import {collectAvailableTasks} from '#services/tasks'
import {createServerIdleWaiter, listNavEntries, preloadPages} from '#web'

/**
 * The number of accounts whose tasks are loaded: enough to cover most roles and for V8 to optimise the home page's
 * code.
 */
const accountsToTry = 60

/** The number of abilities built before yielding to requests. */
const batchSize = 10

/**
 * The longest that a step waits for requests in progress. Loading a module's pages blocks all requests, so it is done
 * first and soon. The later steps only do what a user's first request would do, so they leave a busy server alone.
 */
const maxWaitMs = {pages: 50, accounts: 2000}

/** @throws the reason of `signal` at the first pause after it has been aborted */
export async function warmUp(deps: Deps, signal?: AbortSignal): Promise<void> {
  async function yieldToRequests(waitMs: number): Promise<void> {
    // Node keeps a copy of all compiled code until the cache is flushed. Flush often, because 30 MB freed at once would
    // not be returned to the system.
    flushCompileCache()
    await createServerIdleWaiter(waitMs)()
    signal?.throwIfAborted()
  }
  await yieldToRequests(maxWaitMs.pages)
  const accounts = await recentlySeenAccounts(deps.db, maxCachedCallers)
  // Skip a new installation, which has no users yet and may still be restoring a backup.
  if (accounts.length === 0) return
  await preloadPages(deps, () => yieldToRequests(maxWaitMs.pages))
  const callerOf = (account: (typeof accounts)[number]) => getCachedActorAndAbility(deps, account, deps.clock.today())
  for (const account of accounts.slice(0, accountsToTry)) {
    await yieldToRequests(maxWaitMs.accounts)
    await runReadOnlyRequest(async () =>
      collectAvailableTasks(deps, {...(await callerOf(account)), address: null, requestId: null}),
    )
  }
  for (let at = accountsToTry; at < accounts.length; at += batchSize) {
    await yieldToRequests(maxWaitMs.accounts)
    // In a read-only request, accounts with the same roles share the queries for their units.
    const callers = await runReadOnlyRequest(() => Promise.all(accounts.slice(at, at + batchSize).map(callerOf)))
    for (const caller of callers) listNavEntries(deps, caller)
  }
}
