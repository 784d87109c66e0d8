import type {AnyDatabase} from './columns.ts'

const engagements = 7

/** Engagements are found by their number too. Their entries in the search index go, and a job writes them anew. */
export async function up(db: AnyDatabase) {
  if (!(await db.selectFrom('engagement').select('id').limit(1).executeTakeFirst())) return
  const id = '01MAMB00000000000000001090'
  const now = new Date().toISOString()
  await db.deleteFrom('search_entry').where('part', '=', engagements).execute()
  await db.deleteFrom('job').where('id', '=', id).execute()
  await db
    .insertInto('job')
    .values({
      id,
      kind: 'search.index',
      state: 'waiting',
      payload: '{}',
      progress: 0,
      slot: 'search.index engagements',
      created_at: now,
      run_at: now,
      attempts: 0,
    })
    .execute()
}
