import type {Tx} from '#core'
import type {OfficialRow} from '../official/official-row.ts'

/** Records in the official's trail that somebody looked at his family. */
export async function noteFamilyViewed(tx: Tx, row: OfficialRow): Promise<void> {
  tx.require('read', 'OfficialFamily', row)
  tx.record({
    type: 'personnel.family.viewed',
    subject: 'Official',
    subjectId: row.id,
    unitId: row.unitId,
  })
}
