import {type AnyDatabase, addColumn, text} from './columns.ts'

/** Which rows a test or a sample of a ledger passed over. A job counts them for the results that are stored. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'ledger_result', 'coverage', text({nullable: true}))
  if (!(await db.selectFrom('ledger_result').select('id').limit(1).executeTakeFirst())) return
  const now = new Date().toISOString()
  const kind = 'audit.count-coverage'
  await db.deleteFrom('job').where('slot', '=', kind).execute()
  await db
    .insertInto('job')
    .values({
      id: '01MAMB00000000000000001000',
      kind,
      state: 'waiting',
      payload: '{}',
      progress: 0,
      slot: kind,
      created_at: now,
      run_at: now,
      attempts: 0,
    })
    .execute()
}
