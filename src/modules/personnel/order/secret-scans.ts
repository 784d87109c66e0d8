import type {Work} from '#core'
import type {Keys} from '#lib'
import {decisionsOf} from '#services/approvals'
import {sealFiles} from '#services/files'
import type {OrderTable} from './tables.ts'

/** Encrypts the scans of an order that has become secret, and those of the papers by which it was proposed. */
export async function sealScans(work: Work, keys: Keys, {id, unitId}: OrderTable): Promise<void> {
  await sealFiles(work, keys, {subject: 'Order', subjectId: id, unitId})
  for (const paper of await decisionsOf(work.db, 'Order', id))
    await sealFiles(work, keys, {subject: 'Decision', subjectId: paper.id, unitId: paper.unitId})
}
