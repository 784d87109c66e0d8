import {entity, type Reader, readInBatches} from '#core'
import {idsOf} from '#lib'
import {positionImportPath, postKey} from './position-import.ts'
import {postsNumbered} from './position-link.store.ts'

/** Whoever sent a workbook of posts may read its events. */
export const positionImports = entity('positionImport', {
  subject: 'PositionImport',
  event: 'personnel.position-import',
  own: ['version'],
  name: 'fileName',
  page: {label: 'positionImport.record', href: positionImportPath},
  as: {fileName: 'file'},
  // the event's type, time and actor; each post that is added has an event of its own
  unlogged: ['accountId', 'accountName', 'state', 'jobId', 'content', 'uploadedAt', 'appliedAt'],
})

/** The numbers that are in use already, by kind, department and number, also for posts that the reader may not see. */
export const usedNumbers = async (db: Reader, numbers: readonly string[]): Promise<Set<string>> =>
  new Set((await postsNumbered(db, numbers)).map(postKey))

/** The same posts with all their columns, by `postKey`. */
export async function postsByKey(db: Reader, numbers: readonly string[]) {
  const ids = idsOf(await postsNumbered(db, numbers))
  const posts = await readInBatches(ids, (batch) => db.selectFrom('position').selectAll().where('id', 'in', batch))
  return new Map<string, Record<string, unknown>>(posts.map((post) => [postKey(post), post]))
}
