// Outbox queries for the sending process. An email is claimed with a conditional update, so only one process sends it.
import type {Kysely} from 'kysely'
import {cachedQuery, type Database, type Reader, retryOnLockConflict} from '#core'
import {addMs, dayMs} from '#lib'
import {type MailFailureReason, mailRetryDelayMs, serverFailureReasons} from './mail.ts'
import type {MailTable} from './tables.ts'

type Db = Kysely<Database>

const dueBy = cachedQuery((db: Reader, {now}: {now: string}) =>
  db
    .selectFrom('mail')
    .select(['id', 'accountId', 'address', 'once', 'attempts', 'why', 'queuedAt', 'dueAt', 'giveUpAt', 'usefulUntil'])
    .where('state', '=', 'waiting')
    .where('dueAt', '<=', now)
    .orderBy('dueAt')
    .limit(200),
)

export const listDueMail = (db: Reader, now: string) => dueBy(db, {now})

export type DueMail = Awaited<ReturnType<typeof listDueMail>>[number]

const waiting = (db: Db) => db.updateTable('mail').where('state', '=', 'waiting')

/** Claims an email for sending until the given time. Returns false if another process claimed it first. */
export async function claimMail(db: Db, {id, dueAt}: DueMail, heldBy: string, until: string): Promise<boolean> {
  // Also succeed if this process already holds the email (`heldBy`). An earlier attempt may have committed, even though
  // the database node failed before confirming it.
  const hold = waiting(db)
    .set({heldBy, dueAt: until})
    .where('id', '=', id)
    .where(({or}) => or({dueAt, heldBy}))
  return (await retryOnLockConflict(() => hold.executeTakeFirst())).numUpdatedRows === 1n
}

export const renewMailClaim = (db: Db, id: string, heldBy: string, until: string) =>
  retryOnLockConflict(() => waiting(db).set({dueAt: until}).where('id', '=', id).where('heldBy', '=', heldBy).execute())

export async function releaseMailClaim(db: Db, id: string, heldBy: string, changes: Partial<MailTable>): Promise<void> {
  const release = waiting(db).set({...changes, heldBy: null})
  await retryOnLockConflict(() => release.where('id', '=', id).where('heldBy', '=', heldBy).execute())
}

/** Reads a recipient account's current email address and whether the account is closed. */
export const findMailRecipient = (db: Reader, accountId: string) =>
  db
    .selectFrom('account')
    .leftJoin('mailAddress', 'mailAddress.accountId', 'account.id')
    .select(['closedAt', 'address'])
    .where('account.id', '=', accountId)
    .executeTakeFirst()

/** Postpones all due mail at once while the server accepts nothing, instead of trying each one. */
export async function postponeDueMail(
  db: Db,
  now: string,
  trouble: {why: MailFailureReason; answer: string | null},
): Promise<void> {
  const due = db.selectFrom('mail').where('state', '=', 'waiting').where('dueAt', '<=', now)
  for (const {attempts} of await due.select('attempts').distinct().execute()) {
    const retry = {...trouble, attempts: attempts + 1, heldBy: null, dueAt: addMs(now, mailRetryDelayMs(attempts + 1))}
    const these = waiting(db).set(retry).where('dueAt', '<=', now).where('attempts', '=', attempts)
    await retryOnLockConflict(() => these.where('giveUpAt', '>=', now).execute())
  }
}

/**
 * The server failures after which email is retried as soon as the server is back. Timeouts are excluded, because such
 * an email may have arrived.
 */
const earlyRetryReasons = serverFailureReasons.filter((why) => why !== 'silent')

/**
 * Schedules an immediate retry of the emails that were postponed because the mail server was unavailable. Call it once
 * the server works again.
 */
export const resumePostponedMail = (db: Db, now: string) =>
  retryOnLockConflict(() =>
    waiting(db).set({dueAt: now}).where('why', 'in', earlyRetryReasons).where('heldBy', 'is', null).execute(),
  )

export const deleteMailContents = (db: Db, ids: string[]) =>
  retryOnLockConflict(() => db.deleteFrom('mailPiece').where('mailId', 'in', ids).execute())

/** Deletes old mail data. Failed mail can be retried for two weeks. */
export async function deleteOldMail(db: Db, now: string): Promise<{forgotten: number}> {
  const ago = (days: number) => addMs(now, -days * dayMs)
  const old = db
    .updateTable('mail')
    .where('state', 'in', ['waiting', 'failed'])
    .where((where) => where.or([where('endedAt', '<', ago(14)), where('giveUpAt', '<', ago(14))]))
  await old
    .set((set) => ({state: 'dropped', why: set.fn.coalesce('why', set.val('stale' as const)), endedAt: now}))
    .execute()
  const needed = db.selectFrom('mail').select('id').where('state', 'in', ['waiting', 'failed'])
  await db.deleteFrom('mailPiece').where('mailId', 'not in', needed).execute()
  await db.deleteFrom('mailConfirmation').where('askedAt', '<', ago(7)).execute()
  const gone = db.deleteFrom('mail').where('aboutId', 'is', null).where('endedAt', '<', ago(90))
  return {forgotten: Number((await gone.executeTakeFirst()).numDeletedRows)}
}
