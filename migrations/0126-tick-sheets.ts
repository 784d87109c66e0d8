import {type AnyDatabase, addColumn, json} from './columns.ts'

/** What the examination of a working paper's samples showed. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'working_paper', 'tick_sheets', json({nullable: true}))
}
