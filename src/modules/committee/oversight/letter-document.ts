// Loads details from a letter's archived document (addressee and signer's changes), which pages and reports show beside
// its recorded text.
import type {Reader} from '#core'
import {
  findSignedOriginal,
  listDocumentEditions,
  loadDocumentEdition,
  loadLastEditionModel,
  parseArchivedDocumentViewModel,
} from '#services/documents'
import {type LetterDocument, letterDocumentKind} from './letter.ts'

/**
 * Returns the handwritten changes that the signer made to a letter, which are recorded with the signed original. If the
 * latest version of the letter has no signed original, the last version that has one is used, as on the print page.
 */
async function findSignerChanges(db: Reader, letterId: string): Promise<string | null> {
  for (const {id} of (await listDocumentEditions(db, letterDocumentKind, letterId)).toReversed()) {
    const original = await findSignedOriginal(db, id)
    if (original?.fileId || original?.signerChanges) return original.signerChanges
  }
  return null
}

/**
 * Adds a `document` property to a sent oversight letter, read from the letter's archived copy. It holds the addressee
 * and any changes that the signer made by hand.
 */
export async function addArchivedLetterDetails<Letter extends {id: string}>(
  db: Reader,
  letter: Letter,
): Promise<Letter & LetterDocument> {
  const model = await loadLastEditionModel<{to: string}>(db, letterDocumentKind, letter.id)
  return {...letter, document: model && {to: model.to, signerChanges: await findSignerChanges(db, letter.id)}}
}

export async function withLetterDocuments<Letter extends {id: string}>(db: Reader, letters: readonly Letter[]) {
  const result: (Letter & LetterDocument)[] = []
  for (const letter of letters) result.push(await addArchivedLetterDetails(db, letter))
  return result
}

/** Whether a correction has changed the addressee of a letter. */
export async function wasLetterAddresseeChanged(db: Reader, letterId: string): Promise<boolean> {
  const addressees = new Set<string>()
  for (const {edition} of await listDocumentEditions(db, letterDocumentKind, letterId))
    addressees.add(
      (
        parseArchivedDocumentViewModel(
          (await loadDocumentEdition(db, letterDocumentKind, letterId, edition)).model,
        ) as {to: string}
      ).to,
    )
  return addressees.size > 1
}
