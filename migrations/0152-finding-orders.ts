import {type AnyDatabase, addColumn, day, json, money, text} from './columns.ts'

/** The findings that an order is about, what a step of the follow-up replaced, and why money was left unreturned. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'report_order', 'finding_ids', json({nullable: true}))
  await addColumn(db, 'follow_up', 'was_due_on', day({nullable: true}))
  await addColumn(db, 'follow_up', 'was_returned', money({nullable: true}))
  await addColumn(db, 'follow_up', 'unreturned_reason', text({nullable: true}))
}
