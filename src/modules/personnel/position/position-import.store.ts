import {entity, type Reader, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {positionIdentityKey, positionImportPath} from './position-import.ts'
import {listPositionsByNumber} from './position-link.store.ts'

/** The entity for position imports. The user who uploaded the workbook may read its audit events. */
export const positionImports = entity('positionImport', {
  subject: 'PositionImport',
  event: 'personnel.position-import',
  own: ['version'],
  name: 'fileName',
  page: {label: 'positionImport.record', href: positionImportPath},
  as: {fileName: 'file'},
  // These columns are left out of the audit trail as redundant. Each event already says who did what and when, and each
  // imported position gets its own event.
  unlogged: ['accountId', 'accountName', 'state', 'jobId', 'content', 'uploadedAt', 'appliedAt'],
})

/**
 * Returns the keys (staff category, department and number) of the existing positions with these numbers, including
 * positions that the user may not see.
 */
export const loadUsedPositionKeys = async (db: Reader, numbers: readonly string[]): Promise<Set<string>> =>
  new Set((await listPositionsByNumber(db, numbers)).map(positionIdentityKey))

/** Loads the full rows of the positions with these numbers, keyed by `positionIdentityKey`. */
export async function loadPositionsByKey(db: Reader, numbers: readonly string[]) {
  const ids = pluckIds(await listPositionsByNumber(db, numbers))
  const posts = await readInBatches(ids, (batch) => db.selectFrom('position').selectAll().where('id', 'in', batch))
  return new Map<string, Record<string, unknown>>(posts.map((post) => [positionIdentityKey(post), post]))
}
