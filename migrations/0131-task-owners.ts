import {type AnyDatabase, addColumn, createIndex, day, id, name} from './columns.ts'

const optional = {nullable: true} as const

/** Who is to answer a resolution's task or a letter of oversight, and who answered it in Mukda. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'resolution_task', 'owner_unit_id', id(optional))
  await addColumn(db, 'resolution_task', 'owner_official_id', id(optional))
  await addColumn(db, 'resolution_task', 'answered_on', day(optional))
  await addColumn(db, 'resolution_task', 'answered_by_name', name(optional))
  await createIndex(db, 'resolution_task', 'resolution_task_by_owner', ['owner_unit_id', 'done_on'])
  await createIndex(db, 'resolution_task', 'resolution_task_by_official', ['owner_official_id'])
  await addColumn(db, 'oversight_letter', 'owner_unit_id', id(optional))
  await addColumn(db, 'oversight_letter', 'due_on', day(optional))
  await addColumn(db, 'oversight_letter', 'answered_by_name', name(optional))
  await createIndex(db, 'oversight_letter', 'oversight_letter_by_owner', ['owner_unit_id', 'answered_on'])
}
