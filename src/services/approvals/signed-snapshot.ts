// Stores a snapshot of the appearance and warnings with a decided request, so that its memorandum prints as it was
// signed. The memorandum is not archived as a finished sheet, because its text and warnings are filtered for each
// reader.

import type {Deps, Tx} from '#core'
import {type AssertSchemaAccepts, createImmutableJsonReader} from '#lib'
import {type DocumentAppearance, readDocumentAppearanceSettings} from '#services/documents'
import {parseNamesAtSubmission} from './decision.ts'
import {loadCurrentSignerWarnings, type SignerWarnings} from './request-warnings.ts'
import {isSecretRequest} from './secret-request.ts'
import {signedSnapshotSchema} from './signed-snapshot.schema.ts'
import {isRecalledForSignerEdits} from './signer-changes.ts'
import type {DecisionTable} from './tables.ts'

type SignedSnapshot = {appearance: DocumentAppearance; warnings: SignerWarnings}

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
  // For a signature from paper the warnings are stored unfiltered, because the user who records it may see fewer
  // warnings than the signer did.
  const options = {lang: 'th', isUnfiltered: onPaper} as const
  const {results, doubt} = await loadCurrentSignerWarnings({...deps, db: tx.db}, tx.caller, decision, options)
  const isSecret = await isSecretRequest({...deps, db: tx.db}, decision)
  const snapshot: SignedSnapshot = {
    appearance: await readDocumentAppearanceSettings(tx.db, tx.today),
    warnings: {results: isSecret ? results : results.map(withoutSecretText), doubt},
  }
  // `signedRequestId` marks a request that only stores handwritten corrections, and points to the request that was
  // really signed. If this request is now signed on screen, it has its own signature, so the pointer is removed.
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
