import {type AnyDatabase, createTable, hash, id, key, number, text} from './columns.ts'

/** The page numbers that a meeting's pack has given out. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'pack_section',
    {
      id: id({primary: true}),
      meeting_id: id({references: 'meeting.id'}),
      section_id: key(),
      labels: text(),
      fingerprint: hash(),
      edition: number(),
    },
    {index: {pack_section_meeting: ['meeting_id', 'edition']}},
  )
  // members have these packs without the minutes, so they are first numbered as they were
  const invited = await db
    .selectFrom('meeting')
    .select(['id', 'state'])
    .where('notice_sent_on', 'is not', null)
    .execute()
  const marker = {section_id: 'before-upgrade', labels: '', fingerprint: '0'.repeat(64), edition: 0}
  const now = new Date().toISOString()
  const job = {kind: 'committee.number-pack', state: 'waiting', progress: 0, created_at: now, run_at: now, attempts: 0}
  for (const {id, state} of invited) {
    await db
      .insertInto('pack_section')
      .values({...marker, id, meeting_id: id})
      .execute()
    if (state !== 'called' && state !== 'open') continue
    await db
      .insertInto('job')
      .values({...job, id, payload: JSON.stringify({meetingId: id})})
      .execute()
  }
}
