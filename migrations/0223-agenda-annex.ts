import {type AnyDatabase, addColumn, flag, json, text} from './columns.ts'

/**
 * Lets an offer and its agenda item carry a table, and an order follow what committees decided about it. A job then
 * fills both for the drafts that are before a committee.
 */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'agenda_offer', 'annex', text({nullable: true}))
  await addColumn(db, 'agenda_item', 'annex', text({nullable: true}))
  await addColumn(db, 'personnel_order', 'is_citation_chosen', flag({nullable: true}))
  await addColumn(db, 'personnel_order', 'committee_review', json({nullable: true}))
  await db.updateTable('personnel_order').set({is_citation_chosen: 1}).where('resolution_id', 'is not', null).execute()
  if (!(await db.selectFrom('agenda_offer').select('id').where('subject', '=', 'Order').executeTakeFirst())) return
  const id = '01MAMB00000000000000002231'
  const fresh = {state: 'waiting', payload: '{}', progress: 0, attempts: 0, created_at: new Date().toISOString()}
  await db.deleteFrom('job').where('id', '=', id).execute()
  await db
    .insertInto('job')
    .values({id, kind: 'committee.follow-parties', run_at: '2020-01-01T00:00:00.000Z', ...fresh})
    .execute()
}
