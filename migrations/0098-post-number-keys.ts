import type {AnyDatabase} from './columns.ts'

/** Post numbers that were stored with a comma, as `9,001`, get the keys of 9001 for searching and sorting. */
export async function up(db: AnyDatabase) {
  const withComma = (table: string, column: string) =>
    db.selectFrom(table).select('id').where(column, 'like', '%,%').limit(1).executeTakeFirst()
  if (!(await withComma('position', 'number')) && !(await withComma('official', 'position_number'))) return
  const slot = 'personnel.renew-keys'
  const now = new Date().toISOString()
  await db.deleteFrom('job').where('slot', '=', slot).execute()
  await db
    .insertInto('job')
    .values({
      id: '01MAMB00000000000000000980',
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
