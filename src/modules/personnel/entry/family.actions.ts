import type {Work} from '#core'
import type {OfficialRow} from '../official/official-row.ts'

/** Records in the official's trail that somebody looked at his family. */
export async function noteFamilyViewed(work: Work, row: OfficialRow): Promise<void> {
  work.require('read', 'OfficialFamily', row)
  work.record({
    type: 'personnel.family.viewed',
    subject: 'Official',
    subjectId: row.id,
    unitId: row.unitId,
  })
}
