import {type AnyDatabase, addColumn, day} from './columns.ts'

/** An interest or a question that was entered by mistake stays until it is disposed of. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'interest', 'withdrawn_on', day({nullable: true}))
  await addColumn(db, 'ethics_question', 'withdrawn_on', day({nullable: true}))
}
