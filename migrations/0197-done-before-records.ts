import {type AnyDatabase, addColumn, day, word} from './columns.ts'

/** The office's answer to whether a duty was done before its records begin, and the deadline that the answer is about. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'result_follow_up', 'done_before_records', word({nullable: true}))
  await addColumn(db, 'result_follow_up', 'answered_due_on', day({nullable: true}))
}
