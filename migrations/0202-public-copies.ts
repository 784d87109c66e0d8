import {type AnyDatabase, addColumn, number} from './columns.ts'

/** The public gets cleaned copies of files, and the pack's pages of office files show their saved values. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'file_rendition', 'size', number({nullable: true}))
  const now = new Date().toISOString()
  const plan = (id: string, kind: string) =>
    db
      .insertInto('job')
      .values({id, kind, state: 'waiting', payload: '{}', progress: 0, created_at: now, run_at: now, attempts: 0})
      .execute()
  if (await db.selectFrom('disclosure').select('id').where('evidence_id', 'is not', null).limit(1).executeTakeFirst())
    await plan('01MAMB00000000000000002020', 'duties.copy-published-files')

  // The pack of a meeting that is over is the record of what its members were sent, so it keeps its pages.
  const converted = await db
    .selectFrom('file_rendition')
    .innerJoin('file', 'file.id', 'file_rendition.file_id')
    .innerJoin('agenda_item', 'agenda_item.id', 'file.subject_id')
    .innerJoin('meeting', 'meeting.id', 'agenda_item.meeting_id')
    .select(['file.id', 'file.chunks', 'file.replaced_by', 'meeting.notice_sent_on', 'meeting.state'])
    .where('file_rendition.outcome', '=', 'converted')
    .where('file.media_type', '<>', 'image/webp')
    .execute()
  const outdated = converted.filter(
    ({notice_sent_on, replaced_by, state}) => !notice_sent_on || (!replaced_by && ['called', 'open'].includes(state)),
  )
  for (const {id, chunks, notice_sent_on} of outdated) {
    await db.deleteFrom('file_chunk').where('file_id', '=', id).where('position', '>=', chunks).execute()
    // Members who have the pack are notified when the pages counted here are replaced or lost.
    const waiting = {outcome: 'waiting', chunks: 0, retry_at: now}
    if (notice_sent_on) await db.updateTable('file_rendition').set(waiting).where('file_id', '=', id).execute()
    else await db.deleteFrom('file_rendition').where('file_id', '=', id).execute()
  }
  if (outdated.length > 0) await plan('01MAMB00000000000000002021', 'committee.read-enclosures')
}
