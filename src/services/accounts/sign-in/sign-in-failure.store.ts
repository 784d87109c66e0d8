// Each attempt is stored as a failure before it is checked, so that parallel guesses are all counted.
import {lockRow, upsert, type Writer} from '#core'
import {addMs, maxBackwardClockJumpMs} from '#lib'
import {type BackoffPolicy, calculateBackoffSeconds} from './sign-in.ts'

/**
 * A counter of failed attempts, with its rate limit. The counted account, address or device is stored only as an
 * irreversible keyed hash.
 */
export type RateLimitKey = {keyHash: string; limit: BackoffPolicy}

/**
 * Counts an attempt as failed until `clearFailedAttempts` is called. Returns the seconds left to wait, or 0 if the
 * attempt may proceed.
 */
export async function recordAttemptAndGetWaitSeconds(db: Writer, keys: RateLimitKey[], now: string): Promise<number> {
  const rows = []
  for (const {keyHash, limit} of [...keys].sort((a, b) => (a.keyHash < b.keyHash ? -1 : 1)))
    rows.push({limit, ...(await lockCounter(db, keyHash, limit, now))})
  const left = Math.max(0, ...rows.map((row) => Date.parse(row.waitUntil) - Date.parse(now)))
  if (left > 0) return Math.ceil(left / 1000)
  for (const {keyHash, failures, limit} of rows) {
    const waitUntil = addMs(now, calculateBackoffSeconds(failures + 1, limit) * 1000)
    const changes = {failures: failures + 1, lastAt: now, waitUntil}
    await db.updateTable('signInFailure').set(changes).where('keyHash', '=', keyHash).execute()
  }
  return 0
}

/**
 * Locks and returns a key's failure counter. A missing row is created first, so that concurrent attempts wait for the
 * same lock.
 */
async function lockCounter(db: Writer, keyHash: string, limit: BackoffPolicy, now: string) {
  const empty = {keyHash, failures: 0, lastAt: now, waitUntil: now}
  await upsert(db, 'signInFailure', empty, ['keyHash'], {keyHash}).execute()
  const row = await lockRow(
    db,
    db.selectFrom('signInFailure').selectAll().where('keyHash', '=', keyHash),
  ).executeTakeFirstOrThrow()
  return hasExpired(row.lastAt, limit, now) ? empty : row
}

/**
 * Whether the recorded sign-in failures are too old to count. Failures with a future timestamp, recorded while the
 * system clock was wrong, are ignored too. They could otherwise lock the user out for years.
 */
function hasExpired(lastAt: string, limit: BackoffPolicy, now: string): boolean {
  const age = Date.parse(now) - Date.parse(lastAt)
  return age > limit.forgotten * 1000 || age < -maxBackwardClockJumpMs
}

/** Returns the number of unexpired failures for a rate limit key. */
export async function countRecentFailures(db: Writer, {keyHash, limit}: RateLimitKey, now: string): Promise<number> {
  const row = await db.selectFrom('signInFailure').selectAll().where('keyHash', '=', keyHash).executeTakeFirst()
  if (!row || hasExpired(row.lastAt, limit, now)) return 0
  return row.failures
}

/**
 * Resets the user's `own` failure counters after a successful attempt, and subtracts that attempt from the counters
 * `shared` with other users.
 */
export async function clearFailedAttempts(
  db: Writer,
  own: RateLimitKey[],
  shared: RateLimitKey[],
  now: string,
): Promise<void> {
  for (const {keyHash} of own) await db.deleteFrom('signInFailure').where('keyHash', '=', keyHash).execute()
  for (const {keyHash} of shared)
    await db
      .updateTable('signInFailure')
      .set((row) => ({failures: row('failures', '-', 1), waitUntil: now}))
      .where('keyHash', '=', keyHash)
      .where('failures', '>', 0)
      .execute()
}

const retentionMs = 86_400_000

/** Removes failures that no longer count and returns how many. */
export async function deleteExpiredSignInFailures(db: Writer, now: string): Promise<number> {
  const before = addMs(now, -retentionMs)
  const {numDeletedRows} = await db.deleteFrom('signInFailure').where('lastAt', '<', before).executeTakeFirst()
  return Number(numDeletedRows)
}
