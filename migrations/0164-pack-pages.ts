import {type AnyDatabase, createTable, hash, id, key, number, text} from './columns.ts'

/** The page numbers that a meeting's pack has given out. */
export async function up(db: AnyDatabase) {
  await createTable(db, 'pack_section', {
    id: id({primary: true}),
    meeting_id: id({references: 'meeting.id'}),
    section_id: key(),
    labels: text(),
    fingerprint: hash(),
    edition: number(),
  })
}
