// Warms up the application after startup, so that the first users do not wait for page code to load and permissions to
// be calculated.
import {flushCompileCache} from 'node:module'
import {asReadingRequest, type Deps} from '#core'
import {cachedCaller, mostCachedCallers, recentlySeenAccounts} from '#services/accounts'
import {availableTasks} from '#services/tasks'
import {entriesFor, pagesFirst, preloadPages} from '#web'

/**
 * The number of accounts whose tasks are loaded: enough to cover most roles and for V8 to optimise the home page's
 * code.
 */
const accountsToTry = 60

/** The number of abilities built before yielding to requests. */
const atOnce = 10

/** The longest that each warm-up step waits for requests in progress. */
const patienceMs = 50

export async function warmUp(deps: Deps): Promise<void> {
  const stepAside = () => {
    // Node keeps a copy of all compiled code until the cache is flushed. Flush often, because 30 MB freed at once would
    // not be returned to the system.
    flushCompileCache()
    return pagesFirst(patienceMs)()
  }
  await stepAside()
  const accounts = await recentlySeenAccounts(deps.db, mostCachedCallers)
  // Skip a new installation, which has no users yet and may still be restoring a backup.
  if (accounts.length === 0) return
  const callerOf = (account: (typeof accounts)[number]) => cachedCaller(deps, account, deps.clock.today())
  for (const account of accounts.slice(0, accountsToTry)) {
    await asReadingRequest(async () =>
      availableTasks(deps, {...(await callerOf(account)), address: null, requestId: null}),
    )
    await stepAside()
  }
  await preloadPages(deps, stepAside)
  await stepAside()
  for (let at = accountsToTry; at < accounts.length; at += atOnce) {
    for (const caller of await Promise.all(accounts.slice(at, at + atOnce).map(callerOf))) entriesFor(deps, caller)
    await stepAside()
  }
}
