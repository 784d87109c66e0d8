import type {Tx} from '#core'
import {notFound} from '#lib'
import {endSession, endSessionOf, endSessions} from './session.store.ts'

/** Signs out: ends the session of this token, even if it had expired. */
export const signOut = (tx: Tx, token: string) => endSessionOf(tx.db, token)

/** Ends one of the actor's own sessions. @throws Refusal not-found */
export async function endOwnSession(tx: Tx, accountId: string, id: string): Promise<void> {
  if (!(await endSession(tx.db, accountId, id))) throw notFound()
  tx.record({type: 'identity.account.session-ended', subject: 'Account', subjectId: accountId})
}

/** Ends all sessions of the actor, including this one. */
export async function signOutEverywhere(tx: Tx, accountId: string): Promise<void> {
  await endSessions(tx.db, accountId)
  tx.record({type: 'identity.account.signed-out-everywhere', subject: 'Account', subjectId: accountId})
}
