import {type AnyDatabase, addColumn, text} from './columns.ts'

/**
 * Lets a follow-up item tell its generated lines from the secretary's. Jobs, which have the keys, encrypt the scans of
 * signing folders and clean the files on notes about confidential petitioners.
 */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'agenda_item', 'generated_lines', text({nullable: true}))
  if (!(await db.selectFrom('unit').select('id').limit(1).executeTakeFirst())) return
  const now = new Date().toISOString()
  const waiting = {state: 'waiting', payload: '{}', progress: 0, created_at: now, run_at: now, attempts: 0}
  for (const [at, kind] of ['files.seal', 'damrongtham.protect-note-files'].entries()) {
    await db.deleteFrom('job').where('slot', '=', kind).execute()
    await db
      .insertInto('job')
      .values({id: `01MAMB0000000000000000204${at}`, kind, slot: kind, ...waiting})
      .execute()
  }
}
