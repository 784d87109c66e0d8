import {cachedQuery, insertMany, type Reader, type Writer} from '#core'
import {newId} from '#lib'
import {comparePageLabels, getSectionRevisionsForEdition, type SectionRevision} from './page-numbers.ts'

declare module '#core' {
  interface Database {
    packSection: PackSectionTable
  }
}

/**
 * One version of a section in a meeting's bundle of papers (the pack). A section gets a row for each edition of the
 * pack in which it changed. Edition 0 is the latest draft. `labels` holds the page numbers, separated by spaces.
 */
type PackSectionTable = Omit<SectionRevision, 'labels'> & {id: string; meetingId: string; labels: string}

const sectionRows = cachedQuery((db, {meetingId}: {meetingId: string}) =>
  db
    .selectFrom('packSection')
    .select(['sectionId', 'labels', 'fingerprint', 'edition'])
    .where('meetingId', '=', meetingId)
    .orderBy('edition')
    .orderBy('id'),
)

export async function listPackRevisions(db: Reader, meetingId: string): Promise<SectionRevision[]> {
  const rows = await sectionRows(db, {meetingId})
  return rows.map((row) => ({...row, labels: row.labels.split(' ').filter(Boolean)}))
}

export async function replacePackRevisions(
  db: Writer,
  meetingId: string,
  history: readonly SectionRevision[],
): Promise<void> {
  await db.deleteFrom('packSection').where('meetingId', '=', meetingId).execute()
  const rows = history.map((each) => ({...each, id: newId(), meetingId, labels: each.labels.join(' ')}))
  await insertMany(db, 'packSection', rows)
}

/** Lists the editions of a pack whose pages were numbered, latest first. Only these editions can have been printed. */
export async function listPackEditions(db: Reader, meetingId: string): Promise<number[]> {
  const own = db.selectFrom('packSection').where('meetingId', '=', meetingId).where('edition', '>', 0)
  return (await own.select('edition').distinct().orderBy('edition', 'desc').execute()).map(({edition}) => edition)
}

/**
 * Loads the printed page numbers, such as 5 and 5ก, keyed by the ID of an item or enclosure, or by `minutes-<item id>`.
 * A draft pack has none yet.
 */
export async function loadPackPageLabels(db: Reader, meetingId: string): Promise<Map<string, string[]>> {
  const printed = [...getSectionRevisionsForEdition(await listPackRevisions(db, meetingId)).values()]
    .filter(({edition, labels}) => edition > 0 && labels.length > 0)
    .sort((a, b) => comparePageLabels(a.labels[0], b.labels[0]))
  const wholes = Map.groupBy(printed, ({sectionId}) => sectionId.replace(/\/.*/, ''))
  return new Map([...wholes].map(([id, parts]) => [id, parts.flatMap(({labels}) => labels)]))
}

/** Lists the meetings that are convened or in progress, for the committees to which the given records belong. */
export function listMeetingsToRenumber(db: Reader, ids: readonly string[]) {
  const committees = db
    .selectFrom('meeting')
    .select('committeeId')
    .where('id', 'in', ids)
    .union(db.selectFrom('agendaItem').select('committeeId').where('id', 'in', ids))
    .union(db.selectFrom('minutes').select('committeeId').where('id', 'in', ids))
    .union(db.selectFrom('resolution').select('committeeId').where('id', 'in', ids))
  return db
    .selectFrom('meeting')
    .select('id')
    .where('state', 'in', ['called', 'open'])
    .where('committeeId', 'in', committees)
    .execute()
}
