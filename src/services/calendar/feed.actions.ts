import type {Work} from '#core'
import {conflict, hashToken, newToken} from '#lib'
import {lacksDemandedFactor} from '#services/accounts'
import {changeFeed, insertFeed, lockedFeed} from './feed.store.ts'

const tell = (work: Work, accountId: string, verb: string) =>
  work.record({type: `identity.account.calendar-${verb}`, subject: 'Account', subjectId: accountId})

/** An earlier address ends. @returns the token, which is stored nowhere. @throws Refusal conflict */
export async function makeFeed(work: Work, accountId: string, version: number): Promise<{token: string}> {
  const feed = await lockedFeed(work.db, accountId)
  if ((feed?.version ?? 0) !== version) throw conflict('calendar.changed')
  if (await lacksDemandedFactor(work.db, accountId, work.today)) throw conflict('factor.problem.demanded')
  const token = newToken()
  const made = {tokenHash: hashToken(token), madeAt: work.now, usedAt: null, version: version + 1}
  if (feed) await changeFeed(work.db, accountId, made)
  else await insertFeed(work.db, {...made, accountId, digest: null, revision: 0})
  tell(work, accountId, feed?.tokenHash ? 'renewed' : 'made')
  // in an object: a text would be kept as the address to which the form led
  return {token}
}

export async function revokeFeed(work: Work, accountId: string): Promise<void> {
  const feed = await lockedFeed(work.db, accountId)
  if (!feed?.tokenHash) return
  await changeFeed(work.db, accountId, {tokenHash: null, version: feed.version + 1})
  tell(work, accountId, 'revoked')
}
