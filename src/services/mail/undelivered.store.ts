// Queries on undelivered mail. They never read its content.
import type {Reader, Writer} from '#core'
import {addMs, dayMs} from '#lib'
import {mailRetryPeriodMs} from './mail.ts'

const unsent = (db: Reader) =>
  db.selectFrom('mail').where('mail.state', 'in', ['waiting', 'failed']).where('mail.why', 'is not', null)

const selectNonSecretUnsent = (db: Reader) => unsent(db).where('mail.secret', '=', 0)

/**
 * Lists the recipients of undelivered email, with one row per recipient and failure reason. Permanent failures come
 * first.
 */
export const listUnreachedRecipients = (db: Reader, limit: number) =>
  selectNonSecretUnsent(db)
    .leftJoin('account', 'account.id', 'mail.accountId')
    .where('account.closedAt', 'is', null)
    .select(['mail.accountId', 'account.name', 'mail.address', 'mail.state', 'mail.why', 'mail.answer'])
    .select(({fn}) => [fn.min('mail.queuedAt').as('since'), fn.min('mail.dueAt').as('dueAt')])
    .groupBy(['mail.accountId', 'account.name', 'mail.address', 'mail.state', 'mail.why', 'mail.answer'])
    .orderBy('mail.state')
    .orderBy('since')
    .orderBy(({fn}) => fn.min('mail.id'))
    .limit(limit)
    .execute()

/** Lists the distinct failure reasons of emails that are waiting or that failed within the last day. */
export async function listCurrentMailFailures(db: Reader, now: string) {
  const rows = await selectNonSecretUnsent(db)
    .select('mail.why')
    .distinct()
    .where((where) => where.or([where('mail.state', '=', 'waiting'), where('mail.endedAt', '>', addMs(now, -dayMs))]))
    .execute()
  return rows.map(({why}) => why)
}

/** Returns why the latest attempted email to an account was not delivered, or null. Shown to the account's owner. */
export async function findAccountMailFailure(db: Reader, accountId: string) {
  const last = await db
    .selectFrom('mail')
    .select(['state', 'why'])
    .where('accountId', '=', accountId)
    .where('address', 'is', null)
    .where('attempts', '>', 0)
    .orderBy('id', 'desc')
    .limit(1)
    .executeTakeFirst()
  return last && last.state !== 'dropped' ? last.why : null
}

/**
 * Makes waiting and failed emails due now and restarts their retry period. With `accountId`, only the emails to that
 * account are retried.
 */
export async function retryUnsentMail(db: Writer, now: string, accountId?: string): Promise<void> {
  const all = db
    .updateTable('mail')
    .set({
      state: 'waiting',
      why: null,
      answer: null,
      attempts: 0,
      dueAt: now,
      endedAt: null,
      giveUpAt: addMs(now, mailRetryPeriodMs),
    })
    .where('state', 'in', ['waiting', 'failed'])
    .where('heldBy', 'is', null)
  await (accountId ? all.where('accountId', '=', accountId).where('address', 'is', null) : all).execute()
}
