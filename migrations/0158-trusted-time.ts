import {type AnyDatabase, createTable, instant, word} from './columns.ts'

/** One row: the last instant at which the machine's clock was believed. */
export async function up(db: AnyDatabase) {
  await createTable(db, 'trusted_time', {name: word({primary: true}), at: instant()})
}
