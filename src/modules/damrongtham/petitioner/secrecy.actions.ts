// What was stored before a petitioner had to stay unknown gets the protection that it would get today.

import type {Tx} from '#core'
import {idsOf, type Keys, Refusal} from '#lib'
import {
  type CleanedUpload,
  cleanUploads,
  type FileTable,
  filesOfRecords,
  hasNeutralName,
  storeFile,
  uploadsFrom,
} from '#services/files'
import {hideInLinks} from '../link/hidden.ts'
import {matters} from '../matter/matter.store.ts'
import {matterSubject, noteSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {notesOfKind} from '../telling/telling.store.ts'
import {withoutUnknown} from './naming.ts'
import {moveToSealedSide, petitionersWith} from './petitioner.store.ts'

/** Null: its key is lost, or its kind is no longer accepted. */
async function cleanCopyOf({db}: Tx, keys: Keys, file: FileTable) {
  try {
    const uploads = await Array.fromAsync(uploadsFrom({db, keys}, [file]))
    const [copy] = (await cleanUploads(uploads)) as [CleanedUpload]
    return copy.isClean ? {...copy, wasCleaned: uploads.every(hasNeutralName)} : null
  } catch (error) {
    if (error instanceof Refusal) return null
    throw error
  }
}

/** Nothing is deleted: a file moves to the sealed side, and a clean copy takes its place where one can be made. */
export async function sealStoredFiles(tx: Tx, keys: Keys, matter: MatterTable): Promise<void> {
  const additions = await notesOfKind(tx.db, [matter.id], ['added'])
  const files = [
    ...(await filesOfRecords(tx.db, matterSubject, [matter.id])),
    ...(await filesOfRecords(tx.db, noteSubject, idsOf(additions))),
  ]
  for (const [at, file] of files.entries()) {
    const copy = await cleanCopyOf(tx, keys, file)
    if (copy?.wasCleaned) continue
    await moveToSealedSide(tx.db, file.id, matter.id)
    matters.tell(tx, matter, 'file-sealed')
    const owner = {subject: file.subject, subjectId: file.subjectId, unitId: file.unitId, sealWith: keys}
    // with its type given, a size limit that was lowered since does not refuse it
    if (copy)
      await storeFile(tx, {
        ...owner,
        name: copy.name.replace('1', `${at + 1}`),
        bytes: copy.bytes,
        mediaType: file.mediaType,
      })
  }
}

/** Takes those who must stay unknown out of what agencies read of a locked matter. */
export async function hideFromAgencies(tx: Tx, keys: Keys, matter: MatterTable): Promise<void> {
  const petitioners = await petitionersWith(tx.db, keys, matter)
  await hideInLinks(tx, matter.joinedToId ?? matter.id, (text) => withoutUnknown(text, petitioners))
}
