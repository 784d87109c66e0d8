import type {Work} from '#core'
import {notFound} from '#lib'
import {endSession, endSessionOf, endSessions} from './session.store.ts'

/** Signs out: ends the session of this token, even if it had expired. */
export const signOut = (work: Work, token: string) => endSessionOf(work.db, token)

/** Ends one of the actor's own sessions. @throws Refusal not-found */
export async function endOwnSession(work: Work, accountId: string, id: string): Promise<void> {
  if (!(await endSession(work.db, accountId, id))) throw notFound()
  work.record({type: 'identity.account.session-ended', subject: 'Account', subjectId: accountId})
}

/** Ends all sessions of the actor, including this one. */
export async function signOutEverywhere(work: Work, accountId: string): Promise<void> {
  await endSessions(work.db, accountId)
  work.record({type: 'identity.account.signed-out-everywhere', subject: 'Account', subjectId: accountId})
}
