import type {AnyDatabase} from './columns.ts'

/** Schedules the job that stores the facts of pending requests. Only the modules can build those facts. */
export async function up(db: AnyDatabase) {
  if (!(await db.selectFrom('decision').select('id').where('facts', 'is', null).limit(1).executeTakeFirst())) return
  const slot = 'decision.store-facts'
  const now = new Date().toISOString()
  const job = {id: '01MAMB00000000000000002140', kind: slot, slot, state: 'waiting', payload: '{}'}
  await db.deleteFrom('job').where('slot', '=', slot).execute()
  await db
    .insertInto('job')
    .values({...job, progress: 0, attempts: 0, created_at: now, run_at: now})
    .execute()
}
