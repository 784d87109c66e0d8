import {entity, inBatches, type Reader} from '#core'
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
  const posts = new Map<string, Record<string, unknown>>()
  const ids = (await postsNumbered(db, numbers)).map(({id}) => id)
  await inBatches(ids, async (batch) => {
    for (const post of await db.selectFrom('position').selectAll().where('id', 'in', batch).execute())
      posts.set(postKey(post), post)
  })
  return posts
}
