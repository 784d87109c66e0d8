import {type AnyDatabase, addColumn, day, number} from './columns.ts'

/** When a slot got its dates, and where in the schedule a due date lies that Mukda derived. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'engagement_slot', 'scheduled_on', day({nullable: true}))
  await addColumn(db, 'audit_procedure', 'due_share', number({nullable: true}))
}
