import {type AnyDatabase, addColumn, name} from './columns.ts'

/** A line of an order may say where its official belongs afterwards. Keys for searching and sorting are made anew. */
export async function up(db: AnyDatabase) {
  for (const column of ['to_department', 'to_register_keeper', 'to_payer'])
    await addColumn(db, 'personnel_order_line', column, name({nullable: true}))
  if (!(await db.selectFrom('unit').select('id').limit(1).executeTakeFirst())) return
  await plan(db, '01MAMB00000000000000000470', 'personnel.renew-keys')
  await plan(db, '01MAMB00000000000000000471', 'audit.renew-keys')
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
