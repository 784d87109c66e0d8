// Saves the document's appearance and the signer's warnings when an approval request is decided. Its memorandum can
// then be printed later as it was signed. The rendered document cannot simply be archived, because its text and
// warnings are filtered for each reader.

import type {Deps, Tx} from '#core'
import {type AssertSchemaAccepts, createImmutableJsonReader} from '#lib'
import {type DocumentAppearance, readDocumentAppearanceSettings} from '#services/documents'
import {parseNamesAtSubmission} from './decision.ts'
import {loadCurrentSignerWarnings, type SignerWarnings} from './request-warnings.ts'
import {isSecretRequest} from './secret-request.ts'
import {signedSnapshotSchema} from './signed-snapshot.schema.ts'
import {isRecalledForSignerEdits} from './signer-changes.ts'
import type {DecisionTable} from './tables.ts'

/** `hasCompactSlip` is missing if the request was signed when a slip's steps stood one below the other. */
type SignedSnapshot = {appearance: DocumentAppearance; warnings: SignerWarnings; hasCompactSlip?: boolean | undefined}

export const readSignedSnapshot = createImmutableJsonReader<
  AssertSchemaAccepts<typeof signedSnapshotSchema, SignedSnapshot>
>('signed snapshot', signedSnapshotSchema)

/**
 * Blanks the text of a confidential warning. A non-confidential request never prints such a warning, so it stores only
 * that the warning existed.
 */
function withoutSecretText(warning: SignerWarnings['results'][number]): SignerWarnings['results'][number] {
  const {isSecret, result} = warning
  return isSecret ? {isSecret, text: '', ...(result && {result: {...result, textWithoutValues: ''}})} : warning
}

/**
 * Takes a snapshot of the current document appearance and signer warnings. Returns the new JSON for the request's
 * `names` column, in which the snapshot is stored. Call it before the decision changes the record.
 */
export async function buildSigningSnapshotJson(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  onPaper: boolean,
): Promise<string> {
  // Warnings are normally limited to those that the current user may see. If the request was signed on paper, store all
  // of them, because the user who records the signature may see fewer than the signer did.
  const options = {lang: 'th', isUnfiltered: onPaper} as const
  const {results, doubt} = await loadCurrentSignerWarnings({...deps, db: tx.db}, tx.caller, decision, options)
  const isSecret = await isSecretRequest({...deps, db: tx.db}, decision)
  const snapshot: SignedSnapshot = {
    appearance: await readDocumentAppearanceSettings(tx.db, tx.today),
    warnings: {results: isSecret ? results : results.map(withoutSecretText), doubt},
    hasCompactSlip: true,
  }
  // A request that only stores a signer's handwritten corrections has no signature of its own. Its `signedRequestId`
  // points to the request that was really signed. Signing on screen gives it its own signature, so remove that pointer.
  const names = {...parseNamesAtSubmission(decision), ...(!onPaper && {signedRequestId: undefined})}
  return JSON.stringify({...names, signedSnapshot: JSON.stringify(snapshot)})
}

/**
 * Returns the snapshot taken when a signature ended the request, or null. A snapshot left over from a withdrawn
 * signature is ignored.
 */
export function findSigningSnapshot(decision: DecisionTable): SignedSnapshot | null {
  const stored = parseNamesAtSubmission(decision)?.signedSnapshot
  const isSigned = decision.state === 'recalled' ? isRecalledForSignerEdits(decision) : decision.state !== 'open'
  return stored && isSigned ? readSignedSnapshot(stored) : null
}
