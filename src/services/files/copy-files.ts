// Copies a record's attachments to the record that copies or continues it.

import type {Tx} from '#core'
import {type Keys, releaseBuffer} from '#lib'
import {
  buildFileEventPayload,
  nullIfUnreadable,
  readCustomFileTitle,
  readFileName,
  readWholeFile,
  storeFile,
} from './file.actions.ts'
import type {FileParentRecord} from './seal-files.ts'
import type {FileTable} from './tables.ts'

/**
 * Copies files to another record. A copy is encrypted if its source is, or if the target is `secret`. Size and type
 * limits are not checked again. An unreadable file is skipped and noted in the new record's history.
 * @returns the ids of the copies, whose names begin with `prefix`
 */
export async function copyFiles(
  tx: Tx,
  keys: Keys,
  files: readonly FileTable[],
  {secret = false, prefix = '', ...owner}: FileParentRecord & {secret?: boolean; prefix?: string},
): Promise<string[]> {
  const ids: string[] = []
  for (const file of files) {
    const {id, mediaType, storedBy, storedByName, storedAt} = file
    const isSealed = secret || file.sealed === 1
    const bytes = await readWholeFile({db: tx.db, keys}, id).catch(nullIfUnreadable)
    if (!bytes) {
      tx.record({
        type: 'files.file.not-copied',
        ...owner,
        after: buildFileEventPayload({...file, sealed: Number(isSealed)}),
      })
      continue
    }
    const copy = {
      name: prefix + readFileName({keys}, file),
      bytes,
      mediaType,
      copyOf: {storedBy, storedByName, storedAt},
    }
    ids.push(
      await storeFile(tx, {
        ...owner,
        ...copy,
        title: readCustomFileTitle(keys, file),
        ...(isSealed && {sealWith: keys}),
      }),
    )
    releaseBuffer(bytes)
  }
  return ids
}
