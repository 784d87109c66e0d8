import type {AnyDatabase} from './columns.ts'

/** Names and files can be read only with the key file, so a job does the work. */
export async function up(db: AnyDatabase) {
  if (!(await db.selectFrom('matter').select('id').limit(1).executeTakeFirst())) return
  const last = await db.selectFrom('telling').select('id').orderBy('id', 'desc').limit(1).executeTakeFirst()
  const kind = 'damrongtham.protect-petitioners'
  const now = new Date().toISOString()
  const payload = JSON.stringify({lastTellingId: last?.id ?? ''})
  const waiting = {state: 'waiting', payload, progress: 0, created_at: now, run_at: now, attempts: 0}
  await db.deleteFrom('job').where('slot', '=', kind).execute()
  await db
    .insertInto('job')
    .values({id: '01MAMB00000000000000000940', kind, slot: kind, ...waiting})
    .execute()
}
