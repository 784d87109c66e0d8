// The changes to the head and foot of a letter, for a module that prints or quotes the letter outside its template.
import type {Reader, Tx} from '#core'
import {readJson} from '#lib'
import type {LetterFieldChanges, LetterFieldName} from '../layout/letter-fields.ts'
import {type DocumentAddress, findDocumentDraft, saveDocumentDraft} from './draft.store.ts'

/** Loads the changes to each letter of a document. The shared layout prints them if they are a model's `letterChanges`. */
export async function loadLetterFieldChanges(db: Reader, address: DocumentAddress): Promise<LetterFieldChanges[]> {
  return readJson((await findDocumentDraft(db, address))?.letters ?? '[]')
}

/** Copies the changes to the record that replaces a document. The calling code must have checked the permission. */
export async function copyLetterFieldChanges(tx: Tx, from: DocumentAddress, toId: string): Promise<void> {
  const draft = await findDocumentDraft(tx.db, from)
  if (!draft?.letters) return
  await saveDocumentDraft(tx.db, {kind: from.kind, subjectId: toId}, {unitId: draft.unitId, letters: draft.letters})
}

/**
 * Returns fields of a letter to Mukda's proposal, after the record that proposes them was changed. The calling code must
 * have checked the permission.
 */
export async function resetLetterFields(tx: Tx, address: DocumentAddress, names: readonly LetterFieldName[]) {
  const draft = names.length > 0 ? await findDocumentDraft(tx.db, address) : undefined
  if (!draft?.letters) return
  const letters = JSON.stringify(readJson(draft.letters), (key, value) =>
    names.some((name) => name === key) ? undefined : value,
  )
  await saveDocumentDraft(tx.db, address, {unitId: draft.unitId, letters})
}
