// A feed is worked out anew for every request, by what its owner may read today.
import {hash} from 'node:crypto'
import {awaitBriefly, type Deps} from '#core'
import {hashToken, notFound} from '#lib'
import {accountById, actorOn, wasSeenRecently} from '#services/accounts'
import {addDays} from '#thai'
import {entriesBetween} from './entries.ts'
import {feedByToken, noteUse} from './feed.store.ts'
import {feedText} from './ics.ts'

export const daysBack = 90
export const daysAhead = 400

/** @throws Refusal not-found, alike for a token that is unknown, revoked, or of a closed account */
export async function feedFor(deps: Deps, token: string, site: string): Promise<string> {
  const {db} = deps
  const now = deps.clock.now()
  const today = deps.clock.today()
  const feed = await feedByToken(db, hashToken(token))
  const account = feed && (await accountById(db, feed.accountId))
  if (!feed || !account || account.closedAt) throw notFound()
  const actor = await actorOn(db, account, today)
  const caller = {actor, ability: await deps.abilityOf(actor, db), address: null, requestId: null}
  const days = {from: addDays(today, -daysBack), to: addDays(today, daysAhead)}
  const entries = await entriesBetween({...deps, db}, caller, days)
  const digest = hash('sha256', JSON.stringify(entries.filter(({sequence}) => sequence === undefined)))
  const revision = feed.revision + (digest === feed.digest ? 0 : 1)
  // A failed write is ignored, so the feed is still sent while the database cannot be written.
  if (revision > feed.revision || !feed.usedAt || !wasSeenRecently(feed.usedAt, now))
    await awaitBriefly(
      deps,
      noteUse(deps.db, feed, {usedAt: now, digest, revision}).catch(() => {}),
    )
  const numbered = entries.map((entry) => ({sequence: revision, ...entry}))
  return feedText(numbered, {lang: account.lang, site, now})
}
