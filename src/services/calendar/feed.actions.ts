import type {Tx} from '#core'
import {conflict, hashToken, newToken} from '#lib'
import {lacksRequiredFactor} from '#services/accounts'
import {insertFeed, lockAccountFeed, updateCalendarFeed} from './feed.store.ts'

const recordEvent = (tx: Tx, accountId: string, verb: string) =>
  tx.record({type: `identity.account.calendar-${verb}`, subject: 'Account', subjectId: accountId})

/**
 * Creates the account's calendar feed URL, replacing any earlier URL.
 * @returns the token, which is never stored
 * @throws Refusal conflict
 */
export async function createCalendarFeed(tx: Tx, accountId: string, version: number): Promise<{token: string}> {
  const feed = await lockAccountFeed(tx.db, accountId)
  if ((feed?.version ?? 0) !== version) throw conflict('calendar.changed')
  if (await lacksRequiredFactor(tx.db, accountId, tx.today)) throw conflict('factor.problem.demanded')
  const token = newToken()
  const made = {tokenHash: hashToken(token), madeAt: tx.now, usedAt: null, version: version + 1}
  if (feed) await updateCalendarFeed(tx.db, accountId, made)
  else await insertFeed(tx.db, {...made, accountId, digest: null, revision: 0})
  recordEvent(tx, accountId, feed?.tokenHash ? 'renewed' : 'made')
  // `transact` would store a plain string as the form's redirect target, so the token is wrapped in an object.
  return {token}
}

export async function revokeCalendarFeed(tx: Tx, accountId: string): Promise<void> {
  const feed = await lockAccountFeed(tx.db, accountId)
  if (!feed?.tokenHash) return
  await updateCalendarFeed(tx.db, accountId, {tokenHash: null, version: feed.version + 1})
  recordEvent(tx, accountId, 'revoked')
}
