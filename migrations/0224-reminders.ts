import {type AnyDatabase, createTable, day, id, word} from './columns.ts'

/** The recent reminders about findings, action items and rule results: one row for each record and recipient. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'reminder',
    {id: id({primary: true}), kind: word(), record_id: id(), account_id: id(), sender_id: id(), sent_on: day()},
    {index: {reminder_account: ['account_id'], reminder_record: ['record_id']}},
  )
}
