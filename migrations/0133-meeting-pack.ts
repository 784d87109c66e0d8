import {type AnyDatabase, addColumn, createTable, flag, id, number, text, word} from './columns.ts'

/** Enclosures have pages and text, and can be replaced. Jobs read and index those that are stored already. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'file', 'replaced_by', id({nullable: true}))
  await addColumn(db, 'item_copy', 'electronic', flag({nullable: true}))
  await createTable(db, 'file_rendition', {
    file_id: id({primary: true, references: 'file.id'}),
    outcome: word(),
    pages: number(),
    chunks: number(),
    text: text({nullable: true}),
    search_text: text({nullable: true}),
  })
  await createTable(
    db,
    'agenda_change_seen',
    {change_id: id(), account_id: id({references: 'account.id'})},
    {primary: ['account_id', 'change_id']},
  )
  if (!(await db.selectFrom('agenda_item').select('id').limit(1).executeTakeFirst())) return
  await plan(db, '01MAMB00000000000000001330', 'committee.read-enclosures')
  await plan(db, '01MAMB00000000000000001331', 'search.index')
}

async function plan(db: AnyDatabase, id: string, kind: string) {
  const now = new Date().toISOString()
  await db
    .insertInto('job')
    .values({id, kind, state: 'waiting', payload: '{}', progress: 0, created_at: now, run_at: now, attempts: 0})
    .execute()
}
