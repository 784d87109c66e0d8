// Loads and exercises the program after a start, so that people do not queue while each page's code is loaded.
import {batched, type Deps} from '#core'
import {actorOfAccount, recentlySeenAccounts} from '#services/accounts'
import {collectTasks} from '#services/tasks'
import {pagesFirst, preloadPages} from '#web'

/** Enough to meet most roles, and for the engine to optimise what the first page runs. */
const accountsToTry = 60

/** Each step waits so long at most for the requests that are under way. */
const patienceMs = 50

export async function warmUp(all: Deps): Promise<void> {
  const deps = {...all, db: batched(all.db)}
  const stepAside = () => pagesFirst(patienceMs)()
  const accountIds = await recentlySeenAccounts(deps.db, accountsToTry)
  // a new installation may still be restoring a backup, and nobody is waiting for it
  if (accountIds.length === 0) return
  for (const id of accountIds) {
    const actor = await actorOfAccount(deps.db, id, deps.clock.today())
    if (!actor) continue
    await collectTasks(deps, {actor, ability: await deps.abilityOf(actor, deps.db), address: null, requestId: null})
    await stepAside()
  }
  await preloadPages(all, stepAside)
}
