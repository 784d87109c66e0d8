// Loads and exercises the program after a start, so that people do not queue while each page's code is loaded and
// their permissions are worked out.
import {flushCompileCache} from 'node:module'
import {asReadingRequest, type Deps} from '#core'
import {cachedCaller, mostCachedCallers, recentlySeenAccounts} from '#services/accounts'
import {availableTasks} from '#services/tasks'
import {entriesFor, pagesFirst, preloadPages} from '#web'

/** Enough to meet most roles, and for the engine to optimise what the first page runs. */
const accountsToTry = 60

/** So many abilities are built between two looks for requests. */
const atOnce = 10

/** Each step waits so long at most for the requests that are under way. */
const patienceMs = 50

export async function warmUp(deps: Deps): Promise<void> {
  const stepAside = () => {
    // Until it is written, Node keeps a copy of all compiled code. Freed in one go, those 30 MB would stay with the process.
    flushCompileCache()
    return pagesFirst(patienceMs)()
  }
  await stepAside()
  const accounts = await recentlySeenAccounts(deps.db, mostCachedCallers)
  // a new installation may still be restoring a backup, and nobody is waiting for it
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
