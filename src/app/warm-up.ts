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

/** The longest that each warm-up step waits for requests in progress. */
const maxWaitMs = 50

/** @throws the reason of `signal` at the first pause after it has been aborted */
export async function warmUp(deps: Deps, signal?: AbortSignal): Promise<void> {
  const yieldToRequests = () => {
    signal?.throwIfAborted()
    // Node keeps a copy of all compiled code until the cache is flushed. Flush often, because 30 MB freed at once would
    // not be returned to the system.
    flushCompileCache()
    return createServerIdleWaiter(maxWaitMs)()
  }
  await yieldToRequests()
  const accounts = await recentlySeenAccounts(deps.db, maxCachedCallers)
  // Skip a new installation, which has no users yet and may still be restoring a backup.
  if (accounts.length === 0) return
  const callerOf = (account: (typeof accounts)[number]) => getCachedActorAndAbility(deps, account, deps.clock.today())
  for (const account of accounts.slice(0, accountsToTry)) {
    await runReadOnlyRequest(async () =>
      collectAvailableTasks(deps, {...(await callerOf(account)), address: null, requestId: null}),
    )
    await yieldToRequests()
  }
  await preloadPages(deps, yieldToRequests)
  await yieldToRequests()
  for (let at = accountsToTry; at < accounts.length; at += batchSize) {
    for (const caller of await Promise.all(accounts.slice(at, at + batchSize).map(callerOf)))
      listNavEntries(deps, caller)
    await yieldToRequests()
  }
}
