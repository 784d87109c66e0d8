import type {Tx} from '#core'
import {invalidField, type Message, newId} from '#lib'
import {buildNoAuthorityMessage} from '#services/signatures'
import type {Day} from '#thai'
import type {DocumentAuthorAccess} from '../template.ts'
import {type DocumentAddress, saveDocumentDraft} from './draft.store.ts'
import type {DocumentSigner, SignatureBlock} from './signing.ts'

/** The question about a kept signer who has no authority on a paper's new date. */
export const buildLapsedMandateQuestion = ({name}: SignatureBlock, day: Day): Message => ({
  key: 'original.question.lapsed',
  values: {name: name ?? '', day},
})

/** @throws Refusal invalid if the signer is not among `signers` */
export function requireSigner(signers: readonly DocumentSigner[], signerId: string): DocumentSigner {
  const signer = signers.find(({id}) => id === signerId)
  if (signer) return signer
  const {key, values} = buildNoAuthorityMessage(signers)
  throw invalidField('signer', key, values)
}

/**
 * Stores a person's choice of a signer, which is then offered for the next document of its kind. The calling code must
 * have checked the permission, and records the event.
 * @throws Refusal invalid if the signer is not among `signers`
 */
export async function chooseDocumentSigner(
  tx: Tx,
  address: DocumentAddress,
  {signers, unitId}: {signers: readonly DocumentSigner[]; unitId: string},
  signerId: string,
): Promise<DocumentSigner> {
  const signer = requireSigner(signers, signerId)
  await saveDocumentDraft(tx.db, address, {unitId, signerId, chosenId: newId(), printedSignerId: null})
  return signer
}

/** Records the choice in the history of the document's record, so that it is as secret as that record. */
export const recordSignerChoice = (
  tx: Tx,
  record: DocumentAuthorAccess['record'],
  {name}: SignatureBlock,
  {before, reason}: {before?: SignatureBlock | null | undefined; reason?: string | null | undefined},
): void =>
  tx.record({
    type: 'documents.draft.signer-chosen',
    ...record,
    before: {signerName: before?.name ?? null},
    after: {signerName: name},
    ...(reason && {reason}),
  })
