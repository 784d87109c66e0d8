import {type AnyDatabase, addColumn, flag} from './columns.ts'

/** Marks the hours that were spread from an auditor's stated person-days, so that a new figure can replace them. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'work_hours', 'is_spread', flag({nullable: true}))
}
