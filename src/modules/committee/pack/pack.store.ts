import type {Reader} from '#core'

declare module '#core' {
  interface Database {
    packSection: PackSectionTable
  }
}

/** `labels`: its page numbers, with spaces between them. `edition`: that in which its content last changed. */
type PackSectionTable = {
  id: string
  meetingId: string
  sectionId: string
  labels: string
  fingerprint: string
  edition: number
}

/** The printed page numbers, such as 5 and 5ก, by the id of an item or enclosure. A draft has none yet. */
export async function pageLabelsOf(db: Reader, meetingId: string): Promise<Map<string, string[]>> {
  const rows = await db.selectFrom('packSection').selectAll().where('meetingId', '=', meetingId).execute()
  return new Map(rows.map(({sectionId, labels}) => [sectionId, labels.split(' ')]))
}
