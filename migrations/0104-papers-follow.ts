import {type AnyDatabase, addColumn, flag} from './columns.ts'

/** An offer may bring its record's attachments. Stored files are encrypted and carried over by jobs, which have the keys. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'agenda_offer', 'with_files', flag({nullable: true}))
  if (!(await db.selectFrom('unit').select('id').limit(1).executeTakeFirst())) return
  await plan(db, '01MAMB00000000000000001040', 'files.seal')
  await plan(db, '01MAMB00000000000000001041', 'committee.upgrade-papers')
}

async function plan(db: AnyDatabase, id: string, slot: string) {
  const now = new Date().toISOString()
  await db.deleteFrom('job').where('slot', '=', slot).execute()
  await db
    .insertInto('job')
    .values({
      id,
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
