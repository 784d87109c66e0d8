import {type AnyDatabase, addColumn, day, number} from './columns.ts'

/** The last day of an ordered audit, the working days that a slot had when it was placed, and the governor's own day. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'engagement', 'special_due_on', day({nullable: true}))
  await addColumn(db, 'engagement_slot', 'working_days', number({nullable: true}))
  await addColumn(db, 'report_order', 'written_day', day({nullable: true}))
}
