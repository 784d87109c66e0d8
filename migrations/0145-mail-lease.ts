import {type AnyDatabase, createTable, id, instant, word} from './columns.ts'

/** Which program talks to the mail server, whose limits count all programs together. */
export async function up(db: AnyDatabase) {
  await createTable(db, 'mail_lease', {name: word(), held_by: id(), ends_at: instant()}, {primary: ['name']})
}
