// Removes expired sessions, ids of forms submitted long ago, and sign-in failures that no longer count.
import {clearTableChanges, type Deps, systemActor, transact} from '#core'
import {addMs, dayMs} from '#lib'
import {deleteExpiredSignInFailures} from '../sign-in/sign-in-failure.store.ts'
import {deleteOldFormSubmissionIds, removeEndedSessions} from './session.store.ts'

/** The number of days for which a form's submission id is stored to detect duplicate submissions. */
const submissionDays = 30

/**
 * Deletes expired sessions, old submission ids and old sign-in failures, and returns the count of each. No audit events
 * are needed for these tables.
 */
export async function purgeExpiredSessionData(
  deps: Deps,
): Promise<{sessions: number; submissions: number; failures: number}> {
  const caller = {actor: systemActor, ability: await deps.abilityOf(systemActor), address: null, requestId: null}
  // This runs in a separate transaction, because it blocks every other commit.
  await transact(deps, caller, ({db}) => clearTableChanges(db))
  return transact(deps, caller, async ({db, now, today}) => {
    const before = addMs(now, -submissionDays * dayMs)
    return {
      sessions: await removeEndedSessions(db, {now, today}),
      submissions: await deleteOldFormSubmissionIds(db, before),
      failures: await deleteExpiredSignInFailures(db, now),
    }
  })
}
