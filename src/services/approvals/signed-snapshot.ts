// What a decided request keeps beside its frozen text, so that its memorandum prints as it was signed. The memorandum is
// not archived as a sheet, because its text and its warnings are filtered for each reader.

import type {Deps, Tx} from '#core'
import {type AcceptedBy, frozenJsonReader} from '#lib'
import {type Appearance, readAppearance} from '#services/documents'
import {namesOf} from './decision.ts'
import {currentWarnings, type Warnings} from './request-warnings.ts'
import {isSecretRequest} from './secret-paper.ts'
import {signedSnapshotSchema} from './signed-snapshot.schema.ts'
import {isSupersededBySigner} from './signer-changes.ts'
import type {DecisionTable} from './tables.ts'

type SignedSnapshot = {appearance: Appearance; warnings: Warnings}

export const readSignedSnapshot = frozenJsonReader<AcceptedBy<typeof signedSnapshotSchema, SignedSnapshot>>(
  'signed snapshot',
  signedSnapshotSchema,
)

/** An ordinary request never prints a secret warning, so it stores only that there was one. */
function withoutSecretText(warning: Warnings['results'][number]): Warnings['results'][number] {
  const {isSecret, result} = warning
  return isSecret ? {isSecret, text: '', ...(result && {result: {...result, textWithoutValues: ''}})} : warning
}

/** Returns the request's `names` with a snapshot of this moment. Call it before the decision changes the record. */
export async function namesWithSnapshot(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  onPaper: boolean,
): Promise<string> {
  // The person who records a signature from paper may know less than the signer was shown.
  const options = {lang: 'th', isUnfiltered: onPaper} as const
  const {results, doubt} = await currentWarnings({...deps, db: tx.db}, tx.caller, decision, options)
  const isSecret = await isSecretRequest({...deps, db: tx.db}, decision)
  const snapshot: SignedSnapshot = {
    appearance: await readAppearance(tx.db, tx.today),
    warnings: {results: isSecret ? results : results.map(withoutSecretText), doubt},
  }
  // Corrected facts that were reopened and signed on screen are a signed memorandum of their own.
  const names = {...namesOf(decision), ...(!onPaper && {signedRequestId: undefined})}
  return JSON.stringify({...names, signedSnapshot: JSON.stringify(snapshot)})
}

/** Returns null unless a signature has ended the request. A signature that was taken back leaves an unused snapshot. */
export function signedSnapshotOf(decision: DecisionTable): SignedSnapshot | null {
  const stored = namesOf(decision)?.signedSnapshot
  const isSigned = decision.state === 'recalled' ? isSupersededBySigner(decision) : decision.state !== 'open'
  return stored && isSigned ? readSignedSnapshot(stored) : null
}
