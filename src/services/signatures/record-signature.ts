// The signature that a module's record points to with its `signatureId`.

import type {Mandate, Reader, Tx} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {buildSignature, insertSignature, signatureById} from './signature.store.ts'
import type {SignatureTarget} from './tables.ts'
import {toSignerColumns} from './verification.actions.ts'

/** Loads the lines under a signature. Returns null if the record is not signed. */
export async function loadSignatureLines(db: Reader, signatureId: string | null): Promise<string[] | null> {
  const lines = signatureId && (await signatureById(db, signatureId))?.lines
  return lines ? readJson(lines) : null
}

/**
 * Stores the signature of a user who signs a record on its own page, without an approval request. The calling module
 * checks the permission and records the event.
 * @returns the signature's ID
 */
export async function signRecordOnScreen(
  tx: Tx,
  target: Pick<SignatureTarget, 'subject' | 'subjectId' | 'unitId'>,
  {doneOn, lines, mandate}: {doneOn: Day; lines: string[]; mandate?: Mandate | undefined},
): Promise<string> {
  const row = buildSignature(tx, {
    ...target,
    act: 'record-signed',
    source: 'screen',
    doneOn,
    ...toSignerColumns({name: tx.actor.name, lines, capacity: mandate?.kind ?? 'holder'}),
    signerId: tx.actor.accountId,
    mandateId: mandate?.id ?? null,
  })
  await insertSignature(tx.db, row)
  return row.id
}
