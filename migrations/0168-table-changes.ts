import {type AnyDatabase, createTable, id, number, text} from './columns.ts'

/** Tells the caches of all processes which tables have changed. */
export async function up(db: AnyDatabase) {
  await createTable(db, 'table_change', {id: id(), serial: number(), by_table: text()}, {primary: ['id']})
}
