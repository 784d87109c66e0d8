import {type AnyDatabase, addColumn, name} from './columns.ts'

const tables = ['mediation', 'consumer_dispute', 'permission_delay']

/** Lets the second letter of a pair have its own number. */
export async function up(db: AnyDatabase) {
  for (const table of tables) await addColumn(db, table, 'second_letter', name({nullable: true}))
}
