import {cached, type Database, insertMany, type Reader, readInBatches, type Writer} from '#core'
import type {Day} from '#thai'

const selectSince = (db: Reader, day: Day) =>
  db
    .selectFrom('reminder')
    .innerJoin('account as sender', 'sender.id', 'reminder.senderId')
    .selectAll('reminder')
    .select('sender.name as senderName')
    .where('reminder.sentOn', '>=', day)
    .orderBy('reminder.id')

const remindedAccountIds = cached(async (db) => {
  const rows = await db.selectFrom('reminder').select('accountId').distinct().execute()
  return new Set(rows.map(({accountId}) => accountId))
})

/** Lists an account's reminders since a date, oldest first. */
export const listReceivedReminders = async (db: Reader, accountId: string, since: Day) =>
  (await remindedAccountIds(db)).has(accountId)
    ? selectSince(db, since).where('reminder.accountId', '=', accountId).execute()
    : []

/** Loads each record's latest reminder since a date. */
export async function loadLatestReminders(db: Reader, recordIds: readonly string[], since: Day) {
  const rows = await readInBatches(recordIds, (some) => selectSince(db, since).where('reminder.recordId', 'in', some))
  return new Map(rows.map((row) => [row.recordId, row]))
}

export const insertReminders = (db: Writer, rows: Database['reminder'][]) => insertMany(db, 'reminder', rows)

export const deleteRemindersBefore = (db: Writer, day: Day) =>
  db.deleteFrom('reminder').where('sentOn', '<', day).execute()
