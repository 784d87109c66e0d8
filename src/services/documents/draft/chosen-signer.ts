// Decides which of the possible signers a document names.
import type {Reader} from '#core'
import {parseArchivedDocumentViewModel} from '../frozen-content.ts'
import {listDocumentEditions, loadDocumentEdition, signedCopyKind} from '../issued.store.ts'
import {type DocumentAddress, findDocumentDraft, findLastSignerChoice} from './draft.store.ts'
import {type DocumentSigner, type DocumentSigning, findActingSigner, readSignatureFromModel} from './signing.ts'

/**
 * Picks the signer who was chosen for this document. Otherwise it picks the signer of its archived edition or the last
 * choice for this kind of document, unless that person is away, and otherwise the usual signer.
 * @param asPrinted prefers the signer whom the latest printout named, for recording the signed paper
 */
export async function pickDocumentSigner(
  db: Reader,
  address: DocumentAddress,
  {signers, unitId}: Pick<DocumentSigning, 'signers' | 'unitId'>,
  asPrinted = false,
): Promise<DocumentSigner> {
  if (signers.length === 1) return signers[0]
  const withId = (id: string | null | undefined) => signers.find((each) => each.id === id)
  const stated = withId(await findStatedSignerId(db, address, asPrinted))
  if (stated) return stated
  const own = await findDocumentDraft(db, address)
  const usual = [
    await findArchivedSigner(db, address, signers),
    withId(own?.signerId),
    withId((await findLastSignerChoice(db, address.kind, unitId))?.signerId),
  ]
  return usual.find((signer) => signer && !findActingSigner(signer, signers)) ?? signers[0]
}

/** Finds the signer whom the document's latest archived edition names. */
export async function findArchivedSigner(
  db: Reader,
  {kind, subjectId}: DocumentAddress,
  signers: readonly DocumentSigner[],
) {
  const last = (await listDocumentEditions(db, kind, subjectId)).at(-1)
  if (!last) return undefined
  const {model} = await loadDocumentEdition(db, kind, subjectId, last.edition)
  const signed = readSignatureFromModel(parseArchivedDocumentViewModel(model))
  return signers.find(({name, lines}) => name === signed?.name && lines.at(-1) === signed.lines.at(-1))
}

/** Returns the signer who was printed or chosen for the next edition. An archived edition or a signed copy ends both. */
export async function findStatedSignerId(db: Reader, address: DocumentAddress, asPrinted: boolean) {
  const own = await findDocumentDraft(db, address)
  if (!own) return null
  if (asPrinted && own.printedSignerId) return own.printedSignerId
  for (const kind of [address.kind, signedCopyKind(address.kind)]) {
    const last = (await listDocumentEditions(db, kind, address.subjectId)).at(-1)
    if (last && last.id > (own.chosenId ?? '')) return null
  }
  return own.signerId
}
