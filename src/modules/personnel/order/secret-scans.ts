import type {Tx} from '#core'
import type {Keys} from '#lib'
import {listRecordDecisions} from '#services/approvals'
import {encryptRecordFiles} from '#services/files'
import type {OrderTable} from './tables.ts'

/** Encrypts the scans of an order that has become secret, and those of the papers by which it was proposed. */
export async function encryptOrderScans(tx: Tx, keys: Keys, {id, unitId}: OrderTable): Promise<void> {
  await encryptRecordFiles(tx, keys, {subject: 'Order', subjectId: id, unitId})
  for (const approvalRequest of await listRecordDecisions(tx.db, 'Order', id))
    await encryptRecordFiles(tx, keys, {
      subject: 'Decision',
      subjectId: approvalRequest.id,
      unitId: approvalRequest.unitId,
    })
}
