// Replaces a file with a corrected version. The earlier version stays stored with its record.

import type {Tx} from '#core'
import type {FileContent} from '#lib'
import {buildFileEventPayload, type NewFile, storeFile} from './file.actions.ts'
import {markFileReplaced} from './file.store.ts'
import type {FileTable} from './tables.ts'

/** The files that this one has replaced, the latest first. */
export function listEarlierFileVersions(files: readonly FileTable[], {id}: Pick<FileTable, 'id'>): FileTable[] {
  const before = files.find(({replacedBy}) => replacedBy === id)
  return before ? [before, ...listEarlierFileVersions(files, before)] : []
}

/** Returns only the latest version of each file. A replacement takes the list position of the file's first version. */
export function listLatestFileVersions(files: readonly FileTable[]): FileTable[] {
  if (!files.some(({replacedBy}) => replacedBy)) return [...files]
  const placeOf = (file: FileTable) => files.indexOf(listEarlierFileVersions(files, file).at(-1) ?? file)
  return files.filter(({replacedBy}) => !replacedBy).sort((a, b) => placeOf(a) - placeOf(b))
}

/**
 * Stores a corrected version of a file, marks the old file as replaced and returns the new file's id. The calling code
 * must check the permission first.
 */
export async function replaceFile(
  tx: Tx,
  old: FileTable,
  file: Pick<NewFile, 'name' | 'title' | 'sealWith' | 'field' | 'kinds'> & {content: FileContent},
): Promise<string> {
  const {subject, subjectId, unitId} = old
  tx.record({type: 'files.file.replaced', subject, subjectId, unitId, before: buildFileEventPayload(old)})
  const id = await storeFile(tx, {...file, subject, subjectId, unitId})
  await markFileReplaced(tx.db, old.id, id)
  return id
}
