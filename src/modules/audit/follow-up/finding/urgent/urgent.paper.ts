// The letter that tells the governor of a serious finding at once.
import type {DocumentBody} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {memoToGovernor} from '../../../memorandum.ts'
import {auditUnitNames} from '../../../planning/auditor/auditor.store.ts'
import {longDay, moneyBlocks, partBlocks} from '../finding.paper.ts'
import {type FindingRow, findingById} from '../finding.store.ts'
import {findingPath} from '../finding.ts'

/** รายงานด่วน: informs the governor of what is known so far, before the audit is finished. */
const urgentMemo = (row: FindingRow, unitName: string): {title: string; document: DocumentBody} => ({
  title: `รายงานด่วนข้อตรวจพบที่อาจก่อให้เกิดความเสียหายต่อทางราชการ: ${row.title}`,
  document: {
    opening: `${unitName}ได้ตรวจสอบ${row.engagementTitle ? `เรื่อง “${row.engagementTitle}”` : ''} ${row.agencyName} และเมื่อวันที่ ${longDay(row.seriousNotedOn)} พบข้อตรวจพบระดับ${row.severity} จึงขอรายงานให้ทราบ ดังนี้`,
    blocks: [...partBlocks(row), ...moneyBlocks(row)],
    closing: 'จึงเรียนมาเพื่อโปรดทราบและพิจารณาสั่งการ',
  },
})

export const urgentLetter: DocumentTemplate = {
  name: 'serious-finding',
  view: 'audit/print',
  async draw(deps, db, id) {
    const row = await findingById(db, id)
    if (!row?.seriousNotedOn) return null
    const unitName = (await auditUnitNames(db, [row.unitId])).get(row.unitId) ?? ''
    const day = row.seriousReportedOn ?? deps.clock.today()
    return memoToGovernor(
      deps,
      db,
      {...urgentMemo(row, unitName), unitId: row.unitId},
      {day, back: findingPath(id), letter: row.seriousLetter},
    )
  },
  unkept: unarchivedIn('serious-finding', 'finding', 'seriousReportedOn'),
}
