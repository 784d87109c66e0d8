import type {Tx} from '#core'
import type {Keys} from '#lib'
import {listRecordDecisions} from '#services/approvals'
import {encryptRecordFiles} from '#services/files'
import type {OrderTable} from './tables.ts'

/**
 * Encrypts the scans attached to a personnel order and to its approval requests. Call this when the order becomes
 * secret.
 */
export async function encryptOrderScans(tx: Tx, keys: Keys, {id, unitId}: OrderTable): Promise<void> {
  await encryptRecordFiles(tx, keys, {subject: 'Order', subjectId: id, unitId})
  for (const approvalRequest of await listRecordDecisions(tx.db, 'Order', id))
    await encryptRecordFiles(tx, keys, {
      subject: 'Decision',
      subjectId: approvalRequest.id,
      unitId: approvalRequest.unitId,
    })
}
