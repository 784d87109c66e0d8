import {type AnyDatabase, addColumn, json} from './columns.ts'

/** Stores the facts of a submitted text beside it. Existing requests have none, and are compared by their text. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'decision', 'facts', json({nullable: true}))
}
