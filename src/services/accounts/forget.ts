// Removes expired sessions, ids of forms submitted long ago, and sign-in failures that no longer count.
import {clearTableChanges, type Deps, system, transact} from '#core'
import {addMs, dayMs} from '#lib'
import {removeEndedSessions, removeOldSubmissions} from './session.store.ts'
import {removeOldFailures} from './sign-in-failure.store.ts'

/** Days for which a submitted form is recognised. */
const submissionDays = 30

/** Removes them and returns how many of each. These tables need no events. */
export async function forgetOld(deps: Deps): Promise<{sessions: number; submissions: number; failures: number}> {
  const caller = {actor: system, ability: await deps.abilityOf(system), address: null, requestId: null}
  // by itself, because every other commit waits for it
  await transact(deps, caller, ({db}) => clearTableChanges(db))
  return transact(deps, caller, async ({db, now, today}) => {
    const before = addMs(now, -submissionDays * dayMs)
    return {
      sessions: await removeEndedSessions(db, {now, today}),
      submissions: await removeOldSubmissions(db, before),
      failures: await removeOldFailures(db, now),
    }
  })
}
