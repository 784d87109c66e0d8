// Stores a signed document's registry number and any handwritten changes by its signer. This is for documents whose
// scan is kept elsewhere, such as with the approval request.
import type {Caller, Deps, Reader, Tx} from '#core'
import {childElements, hasClass} from '../elements.ts'
import {listDocumentEditions, loadDocumentEdition} from '../issued.store.ts'
import {extractRegistryNumbers, hasBlankNumber} from '../layout/registry-number.ts'
import {emptyLayoutModel} from '../layout/stationery.ts'
import {parseDocumentHtml} from '../sheet-html.ts'
import {type DocumentAuthorAccess, type DocumentTemplate, nullIfRefused} from '../template.ts'
import {saveSignedOriginal} from './original.actions.ts'
import {findSignedOriginal} from './original.store.ts'

/**
 * Whether the user can enter a registry number while recording the signature of a document that is not yet archived.
 */
export async function canEnterRegistryNumber(
  deps: Deps,
  db: Reader,
  caller: Caller,
  template: DocumentTemplate,
  subjectId: string,
) {
  if (template.hasReplaceableNumber) return true
  const drawn = await template.draw(deps, db, subjectId)
  if (!drawn) return false
  const main = parseDocumentHtml(deps.render(template.view, {...drawn.model, ...emptyLayoutModel}, 'th'))
  if (!template.recordNumber) return hasBlankNumber(main)
  // Only an author may change a record that has its own number.
  const author = await template.requireAuthor?.(deps, db, caller, subjectId).catch(nullIfRefused)
  return Boolean(author) && extractRegistryNumbers(main).length === 0
}

/**
 * A signed document's registry number and the signer's changes. Null removes a stored value, and omitting
 * `signerChanges` keeps the stored changes.
 */
export type RegistryNumberAndSignerChanges = {letter: string | null; signerChanges?: string | null}

/**
 * Saves a document's registry number, and a note of the signer's handwritten changes, with its latest archived edition.
 * The number is ignored unless that edition was archived with its number left blank. The caller must check the
 * permission.
 */
export async function saveRegistryNumberAndSignerChanges(
  tx: Tx,
  deps: Deps,
  {
    template,
    subjectId,
    record,
  }: {template: DocumentTemplate; subjectId: string; record: DocumentAuthorAccess['record']},
  registration: RegistryNumberAndSignerChanges,
): Promise<void> {
  const last = (await listDocumentEditions(tx.db, template.name, subjectId)).at(-1)
  if (!last) return
  const {sheet} = await loadDocumentEdition(tx.db, template.name, subjectId, last.edition)
  const before = (await findSignedOriginal(tx.db, last.id)) ?? {letter: null, signedOn: null, signerChanges: null}
  const letter = !template.recordNumber && hasBlankNumber(parseDocumentHtml(sheet)) ? registration.letter : null
  const {signerChanges = before.signerChanges} = registration
  if (letter === before.letter && signerChanges === before.signerChanges) return
  await saveSignedOriginal(tx, deps, last.id, record, {
    signerChanges,
    numbered: {letter, signedOn: letter || !before.letter ? before.signedOn : null},
  })
}

/** Returns the number that the archive stores for a document's last edition, or null if there is none. */
export async function findRegistryNumber(db: Reader, kind: string, subjectId: string) {
  const last = (await listDocumentEditions(db, kind, subjectId)).at(-1)
  const original = last && (await findSignedOriginal(db, last.id))
  return original?.letter ? {letter: original.letter} : null
}

/**
 * Returns the ID of a document's latest archived edition, provided that it is a memorandum whose registry number is
 * stored in the archive rather than in its record. Otherwise returns null.
 * @param beforeId if given, only editions with a lower ID, and so archived earlier, are considered
 */
export async function findArchivedMemorandumId(
  db: Reader,
  template: DocumentTemplate,
  subjectId: string,
  beforeId?: string,
) {
  const last = (await listDocumentEditions(db, template.name, subjectId)).findLast(({id}) => !beforeId || id < beforeId)
  if (!last || template.recordNumber) return null
  const main = parseDocumentHtml((await loadDocumentEdition(db, template.name, subjectId, last.edition)).sheet)
  return childElements(main).some((node) => hasClass(node, 'memo') && hasBlankNumber(node)) ? last.id : null
}

/**
 * Returns the text of the changes that the signer made by hand to a document's latest edition, or null. The caller must
 * check that the user is one of the document's authors.
 */
export async function findSignerChanges(db: Reader, kind: string, subjectId: string): Promise<string | null> {
  const last = (await listDocumentEditions(db, kind, subjectId)).at(-1)
  return (last && (await findSignedOriginal(db, last.id)))?.signerChanges ?? null
}
