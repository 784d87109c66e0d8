import {type AnyDatabase, addColumn, instant, number} from './columns.ts'

/** A conversion can be tried again. So is all that earlier versions read, which took any output for true pages. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'file_rendition', 'retry_at', instant({nullable: true}))
  await addColumn(db, 'file_rendition', 'failures', number({nullable: true}))
  if (!(await db.selectFrom('file_rendition').select('file_id').limit(1).executeTakeFirst())) return
  const now = new Date().toISOString()
  await db.updateTable('file_rendition').set({retry_at: now}).where('outcome', '<>', 'picture').execute()
  const job = {id: '01MAMB00000000000000001650', kind: 'committee.read-enclosures', state: 'waiting', payload: '{}'}
  await db
    .insertInto('job')
    .values({...job, progress: 0, created_at: now, run_at: now, attempts: 0})
    .execute()
}
