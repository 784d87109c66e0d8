import {type AnyDatabase, addColumn, createIndex, hash} from './columns.ts'

/** A petitioner is found by either of two telephone numbers. The numbers are sealed, so a job indexes the stored ones. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'petitioner', 'other_phone_index', hash({nullable: true}))
  await createIndex(db, 'petitioner', 'petitioner_by_other_phone', ['other_phone_index'])
  if (!(await db.selectFrom('petitioner').select('id').limit(1).executeTakeFirst())) return
  const slot = 'damrongtham.renew-keys'
  const now = new Date().toISOString()
  await db.deleteFrom('job').where('slot', '=', slot).execute()
  await db
    .insertInto('job')
    .values({
      id: '01MAMB00000000000000001080',
      kind: slot,
      state: 'waiting',
      payload: '{}',
      progress: 0,
      slot,
      created_at: now,
      run_at: now,
      attempts: 0,
    })
    .execute()
}
