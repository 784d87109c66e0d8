import {type AnyDatabase, createTable, flag, id, key, text} from './columns.ts'

/** Adds the records that violate an invariant and the basis of proposed texts, and schedules the first search for such records. */
export async function up(db: AnyDatabase) {
  await createTable(db, 'invariant_violation', {id: id({primary: true}), invariant: key(), record_id: key()})
  await createTable(
    db,
    'text_basis',
    {
      id: id({primary: true}),
      texts: key(),
      record_id: key(),
      part: key(),
      line_hashes: text(),
      noted_hashes: text({nullable: true}),
      is_outdated: flag(),
    },
    {unique: {text_basis_part: ['record_id', 'texts', 'part']}, index: {text_basis_outdated: ['is_outdated']}},
  )
  if (!(await db.selectFrom('account').select('id').limit(1).executeTakeFirst())) return
  const slot = 'invariants.check-all'
  const now = new Date().toISOString()
  const job = {id: '01MAMB00000000000000002150', kind: slot, slot, state: 'waiting', payload: '{}'}
  await db.deleteFrom('job').where('slot', '=', slot).execute()
  await db
    .insertInto('job')
    .values({...job, progress: 0, attempts: 0, created_at: now, run_at: now})
    .execute()
}
