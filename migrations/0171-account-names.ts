import type {AnyDatabase} from './columns.ts'

/** Plans the job that gives each account the name in its owner's personnel file, with an event for every change. */
export async function up(db: AnyDatabase) {
  if (!(await db.selectFrom('account').select('id').where('official_id', 'is not', null).limit(1).executeTakeFirst()))
    return
  const slot = 'identity.update-names'
  const now = new Date().toISOString()
  const job = {id: '01MAMB00000000000000001710', kind: slot, slot, state: 'waiting', payload: '{}'}
  await db.deleteFrom('job').where('slot', '=', slot).execute()
  await db
    .insertInto('job')
    .values({...job, progress: 0, attempts: 0, created_at: now, run_at: now})
    .execute()
}
