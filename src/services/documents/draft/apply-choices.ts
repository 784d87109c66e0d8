// Turns the document that a template proposes into the document that its authors have chosen.
import type {Reader} from '#core'
import {readJson} from '#lib'
import {toDocumentView} from '../body.ts'
import {listDocumentEditions} from '../issued.store.ts'
import type {BuiltDocument} from '../template.ts'
import {loadBodyWithCustomWording} from '../wording/current-wording.ts'
import {pickDocumentSigner} from './chosen-signer.ts'
import {type DocumentAddress, findDocumentDraft} from './draft.store.ts'
import {replaceSignatureInModel, type SignatureBlock} from './signing.ts'

async function loadEditedBody(db: Reader, {kind, subjectId}: DocumentAddress, {wording, requestId}: BuiltDocument) {
  if (!wording) return {}
  const [first] = await listDocumentEditions(db, kind, subjectId)
  const body = await loadBodyWithCustomWording(db, wording, subjectId, {requestId, firstEditionId: first?.id})
  return body ? {document: toDocumentView(body)} : {}
}

/**
 * The shared layout prints `letterChanges`. The model's own fields are updated too, because modules read the addressee
 * from an archived model.
 */
async function loadEditedLetterFields(db: Reader, address: DocumentAddress, {model}: BuiltDocument) {
  const letters = (await findDocumentDraft(db, address))?.letters
  if (!letters) return {}
  const letterChanges = readJson(letters)
  const own = Object.entries(letterChanges[0] ?? {}).filter(([name]) => typeof Reflect.get(model, name) === 'string')
  return {...Object.fromEntries(own), letterChanges}
}

/**
 * Gives a built document the wording, the letter heads and the signer that the office has chosen.
 * @param kind the name of the document's template
 * @param signature replaces the chosen signer
 */
export async function applyWording<D extends BuiltDocument>(
  db: Reader,
  kind: string,
  subjectId: string,
  drawn: D,
  signature?: SignatureBlock,
): Promise<D> {
  const address = {kind, subjectId}
  const {signing} = drawn
  const model = {
    ...drawn.model,
    ...(await loadEditedBody(db, address, drawn)),
    ...(await loadEditedLetterFields(db, address, drawn)),
  }
  if (!signing) return {...drawn, model}
  const signer = signature ?? (await pickDocumentSigner(db, address, signing))
  return {...drawn, model: replaceSignatureInModel(model, signing.signers[0], signer)}
}
