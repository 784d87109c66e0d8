// Sessions are stored in the database, so that any number of server processes can serve the same users.
import type {Kysely} from 'kysely'
import {batchLookups, cachedQuery, type Database, inBatches, type Reader, type Writer} from '#core'
import {addMs, type Clock, hashToken, hourMs, maxBackwardClockJumpMs, newId, newToken} from '#lib'
import {parseSettingValue, readSetting, selectSettingValue} from '#services/settings'
import type {Day} from '#thai'

/** A session ends after `idleHours` without a request, and at the latest `absoluteHours` after signing in. */
type SessionLimits = {idleHours: number; absoluteHours: number}

/** Reads the office's session timeouts in force on a date. They apply to every session, whenever it began. */
export const loadSessionTimeouts = async (db: Reader, today: Day): Promise<SessionLimits> => ({
  idleHours: await readSetting(db, 'sessions.idleHours', today),
  absoluteHours: await readSetting(db, 'sessions.absoluteHours', today),
})

/** The current timestamp and its calendar date in Thailand. */
type Instant = {now: string; today: Day}

const hoursLater = (now: string, hours: number) => addMs(now, hours * hourMs)

/** Creates a session and returns the token for its cookie. Only the token's hash is stored. */
export async function openSession(
  db: Kysely<Database>,
  session: {accountId: string; now: string; address: string; agent: string; atGate?: boolean},
): Promise<string> {
  const token = newToken()
  const {accountId, now, address, agent} = session
  await db
    .insertInto('session')
    .values({
      id: newId(),
      tokenHash: hashToken(token),
      accountId,
      createdAt: now,
      lastSeenAt: now,
      awaitsSecond: session.atGate ? 1 : 0,
      address,
      agent: agent.slice(0, 255).trimEnd(),
    })
    .execute()
  return token
}

type SessionQuery = {today: Day; [hash: `hash${number}`]: string}

/**
 * Loads sessions by token hash. The same query reads the timeout settings, so that a change made by any server process
 * applies from the next request.
 */
const sessionsByHash = cachedQuery((db: Reader, {today, ...hashes}: SessionQuery) =>
  db
    .selectFrom('session')
    .innerJoin('account', 'account.id', 'session.accountId')
    .select([
      'session.tokenHash',
      'session.id as sessionId',
      'session.lastSeenAt',
      'session.createdAt',
      'session.awaitsSecond',
      'account.id',
      'account.name',
      'account.lang',
      'account.officialId',
      'account.accessVersion',
      'account.closedAt',
      selectSettingValue(db, 'sessions.idleHours', today).as('idleSaid'),
      selectSettingValue(db, 'sessions.absoluteHours', today).as('absoluteSaid'),
    ])
    .where('session.tokenHash', 'in', Object.values(hashes)),
)

/**
 * Pads the list of token hashes to a length that is a power of two, by repeating the last hash. Each list length needs
 * its own SQL statement, so padding keeps the number of cached statements small.
 */
function buildSessionQuery(hashes: readonly string[], today: Day): SessionQuery {
  const query: SessionQuery = {today}
  const count = 2 ** Math.ceil(Math.log2(hashes.length))
  for (let at = 0; at < count; at++) query[`hash${at}`] = hashes[at] ?? hashes.at(-1) ?? ''
  return query
}

/**
 * Creates a function that finds a token's session and account. The function returns null if the session has expired or
 * was idle too long, or if the account is closed. Concurrent lookups are batched into one query.
 */
export function createSessionFinder(deps: {db: Reader; clock: Clock}) {
  const rowOf = batchLookups(async (hashes: string[]) => {
    const rows = await sessionsByHash(deps.db, buildSessionQuery(hashes, deps.clock.today()))
    return new Map(rows.map((row) => [row.tokenHash, row]))
  })
  return async (token: string, now: string) => {
    const row = await rowOf(hashToken(token))
    if (!row || row.closedAt) return null
    const idleHours = parseSettingValue('sessions.idleHours', row.idleSaid)
    const absoluteHours = parseSettingValue('sessions.absoluteHours', row.absoluteSaid)
    // The absolute difference is used, because a session created while the clock was ahead would otherwise stay valid
    // until that future time.
    const since = (instant: string) => Math.abs(Date.parse(now) - Date.parse(instant)) / 3_600_000
    if (since(row.createdAt) >= absoluteHours || since(row.lastSeenAt) >= idleHours) return null
    return row
  }
}

/** Whether the session's use was recorded within the last minute, so that it need not be written again. */
export const wasSessionUsedRecently = (lastSeenAt: string, now: string): boolean =>
  Math.abs(Date.parse(now) - Date.parse(lastSeenAt)) < 60_000

/**
 * A session used within this time has its `lastSeenAt` update batched. The value is far below the shortest idle
 * timeout, so that no session expires while its update is pending.
 */
const activeMs = 10 * 60_000
const batchDelayMs = 5000

/**
 * Creates a function that updates a session's `lastSeenAt`. Updates of active sessions are batched into one delayed
 * write, because every commit waits for the disk. A failed write is ignored, so that pages still load while the
 * database is not writable.
 */
export function createSessionActivityRecorder({db}: {db: Kysely<Database>}) {
  const waiting = new Set<string>()
  const touch = (now: string) => db.updateTable('session').set({lastSeenAt: now})
  function writeWaiting(now: string): void {
    const all = [...waiting]
    waiting.clear()
    inBatches(all, (ids) => touch(now).where('id', 'in', ids).where('lastSeenAt', '<', now).execute()).catch(() => {})
  }
  return async ({sessionId, lastSeenAt}: {sessionId: string; lastSeenAt: string}, now: string): Promise<void> => {
    const idleMs = Date.parse(now) - Date.parse(lastSeenAt)
    if (idleMs > 0 && idleMs < activeMs) {
      if (waiting.size === 0) setTimeout(writeWaiting, batchDelayMs, now).unref()
      waiting.add(sessionId)
    } else
      await touch(now)
        .where('id', '=', sessionId)
        .execute()
        .catch(() => {})
  }
}

/** Lists the most recently active open accounts, latest first. */
export const recentlySeenAccounts = (db: Reader, limit: number) =>
  db
    .selectFrom('account')
    .innerJoin(
      db
        .selectFrom('session')
        .select(['accountId', ({fn}) => fn.max('lastSeenAt').as('at')])
        .groupBy('accountId')
        .as('seen'),
      'seen.accountId',
      'account.id',
    )
    .select(['id', 'name', 'officialId', 'accessVersion'])
    .where('closedAt', 'is', null)
    .orderBy('seen.at', 'desc')
    .limit(limit)
    .execute()

/** The sessions of an account that can still be used, last used first. */
export async function listActiveSessions(db: Reader, accountId: string, {now, today}: Instant) {
  const {idleHours, absoluteHours} = await loadSessionTimeouts(db, today)
  return db
    .selectFrom('session')
    .select(['id', 'createdAt', 'lastSeenAt', 'address', 'agent'])
    .where('accountId', '=', accountId)
    .where('createdAt', '>', hoursLater(now, -absoluteHours))
    .where('lastSeenAt', '>', hoursLater(now, -idleHours))
    .orderBy('lastSeenAt', 'desc')
    .execute()
}

/** Ends one session of an account; false when it has no such session. */
export async function endSession(db: Writer, accountId: string, id: string): Promise<boolean> {
  const {numDeletedRows} = await db
    .deleteFrom('session')
    .where('id', '=', id)
    .where('accountId', '=', accountId)
    .executeTakeFirst()
  return numDeletedRows > 0n
}

/** Ends all sessions of an account except the one to keep. */
export async function endAccountSessions(db: Writer, accountId: string, exceptId: string | null = null): Promise<void> {
  let query = db.deleteFrom('session').where('accountId', '=', accountId)
  if (exceptId !== null) query = query.where('id', '!=', exceptId)
  await query.execute()
}

/** Deletes the session with this token, whichever account it belongs to. */
export const endSessionByToken = (db: Writer, token: string) =>
  db.deleteFrom('session').where('tokenHash', '=', hashToken(token)).execute()

/** Removes expired sessions and returns how many. */
export async function removeEndedSessions(db: Writer, {now, today}: Instant): Promise<number> {
  const {idleHours, absoluteHours} = await loadSessionTimeouts(db, today)
  const {numDeletedRows} = await db
    .deleteFrom('session')
    .where((where) =>
      where.or([
        where('createdAt', '<=', hoursLater(now, -absoluteHours)),
        where('lastSeenAt', '<=', hoursLater(now, -idleHours)),
        where('createdAt', '>', addMs(now, maxBackwardClockJumpMs)),
      ]),
    )
    .executeTakeFirst()
  return Number(numDeletedRows)
}

/** Removes the ids of forms submitted long ago and returns how many. */
export async function deleteOldFormSubmissionIds(db: Writer, before: string): Promise<number> {
  const {numDeletedRows} = await db.deleteFrom('submission').where('at', '<', before).executeTakeFirst()
  return Number(numDeletedRows)
}
