import {type AnyDatabase, addColumn, day, number} from './columns.ts'

/** The last day of an ordered audit, and the working days that a slot had when it was placed. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'engagement', 'special_due_on', day({nullable: true}))
  await addColumn(db, 'engagement_slot', 'working_days', number({nullable: true}))
}
