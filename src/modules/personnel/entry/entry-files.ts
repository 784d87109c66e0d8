// Documents attached to an entry. They are stored encrypted, and whoever may read the entry may read them.

import type {Tx} from '#core'
import type {Keys} from '#lib'
import {storeFile} from '#services/files'
import type {Upload} from '#web'
import {type EntryKind, getEntryPermissionSubject} from './entry-kind.ts'

export const entryDocumentTypes = ['pdf', 'jpg', 'png'] as const

/**
 * Encrypts the uploaded documents and attaches them to an entry.
 * @throws Refusal invalid on `document` if a file is too large or of an unsupported type.
 */
export async function attachEntryDocuments(
  tx: Tx,
  keys: Keys,
  kind: EntryKind,
  {entryId}: {entryId: string},
  {unitId}: {unitId: string},
  uploads: readonly Upload[],
): Promise<void> {
  for (const {name, content} of uploads.filter(({field}) => field === 'document'))
    await storeFile(tx, {
      name,
      content,
      subject: getEntryPermissionSubject(kind),
      subjectId: entryId,
      unitId,
      kinds: entryDocumentTypes,
      sealWith: keys,
      field: 'document',
    })
}
