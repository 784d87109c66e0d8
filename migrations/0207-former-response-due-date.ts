import {type AnyDatabase, addColumn, day} from './columns.ts'

/** Keeps the due dates for an agency's response that an amendment of the finding replaces. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'finding', 'letter_due_on', day({nullable: true}))
  await addColumn(db, 'follow_up', 'was_answer_due_on', day({nullable: true}))
}
