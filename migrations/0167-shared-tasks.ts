import {type AnyDatabase, addColumn, createTable, id, name} from './columns.ts'

/** Tasks for all agencies, and the files of answers as enclosures. A job, which has the keys, completes coming agendas. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'resolution_task', 'group_name', name({nullable: true}))
  await createTable(
    db,
    'answer_copy',
    {file_id: id({primary: true}), item_id: id({references: 'agenda_item.id'}), original_id: id(), prefix: name()},
    {index: {answer_copy_by_item: ['item_id']}},
  )
  if (!(await db.selectFrom('agenda_item').select('id').limit(1).executeTakeFirst())) return
  const slot = 'committee.upgrade-papers'
  const now = new Date().toISOString()
  const job = {id: '01MAMB00000000000000001670', kind: slot, slot, state: 'waiting', payload: '{}'}
  await db.deleteFrom('job').where('slot', '=', slot).execute()
  await db
    .insertInto('job')
    .values({...job, progress: 0, attempts: 0, created_at: now, run_at: now})
    .execute()
}
