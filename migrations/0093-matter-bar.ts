import {type AnyDatabase, addColumn, createTable, day, flag, id, instant, name, word} from './columns.ts'

const nullable = {nullable: true} as const

/** Whom a matter is closed to. Stored matters get their bars from a job, which writes them with their events. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'matter_bar',
    {
      id: id({primary: true}),
      matter_id: id({references: 'matter.id'}),
      post: word(nullable),
      agency_id: id(nullable),
      account_id: id(nullable),
      official_id: id(nullable),
      name: name(),
      why: word(),
      recorded_at: instant(),
      recorded_by_name: name(),
    },
    {index: {matter_bar_by_matter: ['matter_id', 'id']}},
  )
  await addColumn(db, 'matter', 'concern_asked_on', day(nullable))
  await addColumn(db, 'matter', 'centre_only', flag(nullable))
  if (!(await db.selectFrom('matter').select('id').limit(1).executeTakeFirst())) return
  await closeUnsorted(db)
  await planBars(db)
}

/** The public page records its matters under this name. One that is still new may have been sorted for the HR group. */
async function closeUnsorted(db: AnyDatabase) {
  const sorted = db.selectFrom('event').select('subject_id').where('type', '=', 'damrongtham.matter.sorted')
  await db
    .updateTable('matter')
    .set({centre_only: 1})
    .where('recorded_by_name', '=', 'ผู้ร้อง')
    .where((where) =>
      where.or([where('state', '=', 'new'), where('state', 'in', ['joined', 'closed']).and('id', 'not in', sorted)]),
    )
    .execute()
}

async function planBars(db: AnyDatabase) {
  const kind = 'damrongtham.bar-stored'
  const now = new Date().toISOString()
  const fresh = {state: 'waiting', payload: '{}', progress: 0, attempts: 0, created_at: now}
  await db.deleteFrom('job').where('kind', '=', kind).execute()
  await db
    .insertInto('job')
    // due long since, so that it runs before whatever else waits
    .values({id: '01MAMB00000000000000000930', kind, slot: kind, run_at: '2020-01-01T00:00:00.000Z', ...fresh})
    .execute()
}
