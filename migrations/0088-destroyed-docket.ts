import {type AnyDatabase, addColumn, day} from './columns.ts'

/** The day on which a docket was destroyed. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'docket', 'destroyed_on', day({nullable: true}))
}
