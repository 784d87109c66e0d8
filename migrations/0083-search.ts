import {type AnyDatabase, bytes, createTable, day, id, number, text} from './columns.ts'

/** The index of the search. A job enters the records that are there already. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'search_entry',
    {id: id({primary: true}), part: number(), shelf: number(), on_day: day(), search_text: text()},
    {index: {search_entry_by_shelf: ['part', 'shelf']}},
  )
  await createTable(
    db,
    'search_trigram',
    {trigram: number(), id: id(), shelves: bytes()},
    {primary: ['trigram', 'id'], clustered: true, index: {search_trigram_by_id: ['id']}},
  )
  if (!(await db.selectFrom('unit').select('id').limit(1).executeTakeFirst())) return
  const [kind, now] = ['search.index', new Date().toISOString()]
  const waiting = {state: 'waiting', payload: '{}', progress: 0, created_at: now, run_at: now, attempts: 0}
  await db.deleteFrom('job').where('slot', '=', kind).execute()
  await db
    .insertInto('job')
    .values({id: '01MAMB00000000000000000830', kind, slot: kind, ...waiting})
    .execute()
}
