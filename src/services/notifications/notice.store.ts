import {entity, lockRow, type Reader, readInBatches, type Writer} from '#core'
import type {Day} from '#thai'
import type {NotificationStateTable} from './tables.ts'

declare module '#core' {
  interface Permissions {
    NoticeChoice: 'read' | 'edit'
  }
}

export const noticePreferences = entity('noticeChoice', {
  subject: 'NoticeChoice',
  event: 'account.notice',
  name: null,
  own: ['version'],
  unlogged: ['accountId'],
  page: {
    label: 'notice.one',
    messages: 'notice',
    personal: 'notice',
    abilities({actor: {accountId}, allow}) {
      if (accountId) allow(['read', 'edit'], 'NoticeChoice', {accountId})
    },
  },
})

export const loadNoticePreferences = (db: Reader, accountIds: string[]) =>
  db.selectFrom('noticeChoice').selectAll().where('accountId', 'in', accountIds).execute()

/** Open accounts with a confirmed address. */
const reachable = (db: Reader) =>
  db
    .selectFrom('account')
    .innerJoin('mailAddress', 'mailAddress.accountId', 'account.id')
    .where('closedAt', 'is', null)
    .select(['account.id', 'name', 'officialId', 'lang', 'accessVersion'])

export type NoticeRecipient = Awaited<ReturnType<typeof loadNoticeRecipients>>[number]

export const loadNoticeRecipients = (db: Reader, ids: string[]) =>
  reachable(db).where('account.id', 'in', ids).execute()

/** Accounts that have not been checked for this day's digest. */
export const listAccountsAwaitingDigest = (db: Reader, day: Day, limit: number) =>
  reachable(db)
    .leftJoin('noticeTold', 'noticeTold.accountId', 'account.id')
    .where((where) => where.or([where('digestOn', 'is', null), where('digestOn', '<', day)]))
    .orderBy('account.id')
    .limit(limit)
    .execute()

export const lockNotificationStates = (db: Writer, accountIds: string[]): Promise<NotificationStateTable[]> =>
  lockRow(db, db.selectFrom('noticeTold').selectAll().where('accountId', 'in', accountIds)).execute()

/**
 * Saves which items an account has been notified of. If two processes both insert the account's first row, one insert
 * fails and its email is rolled back.
 */
export const saveNotificationState = (db: Writer, row: NotificationStateTable, rowExists: boolean) =>
  rowExists
    ? db.updateTable('noticeTold').set(row).where('accountId', '=', row.accountId).execute()
    : db.insertInto('noticeTold').values(row).execute()

/** Selects the accounts that have an address and have not turned off emails about requests. */
export async function selectAccountsAcceptingRequestMail(db: Reader, ids: readonly string[]): Promise<string[]> {
  const rows = await readInBatches(ids, (some) =>
    reachable(db)
      .leftJoin('noticeChoice', 'noticeChoice.accountId', 'account.id')
      .where('account.id', 'in', some)
      .where((where) =>
        where.or([where('noticeChoice.asked', 'is', null), where('noticeChoice.asked', '<>', 'never')]),
      ),
  )
  return rows.map(({id}) => id)
}
