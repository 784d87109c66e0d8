import {buildBodyFromStandardWording, type DocumentTemplate, unarchivedDocumentsQuery} from '#services/documents'
import {formatAuditWorkPhrase} from '../../../fieldwork/engagement/engagement.ts'
import {buildMemoToGovernor} from '../../../memorandum.ts'
import {loadAuditUnitNames} from '../../../planning/auditor/auditor.store.ts'
import {findingAmountBlocks, findingPartBlocks, formatLongDateOrDash} from '../finding.paper.ts'
import {type FindingRow, findingById} from '../finding.store.ts'
import {findingPath} from '../finding.ts'
import {buildFindingEventSubject, requireFindingAuthor} from '../finding-authorship.ts'

export const urgentLetterPath = (id: string): string => `${findingPath(id)}/urgent-report/print`

const shipped = `
  {หน่วยตรวจสอบ}ได้{งานที่ปฏิบัติ} ของ{หน่วยรับตรวจ} และเมื่อวันที่ {วันที่พบ} มีข้อตรวจพบระดับ{ระดับความสำคัญ} จึงขอรายงานให้ทราบ ดังนี้
  {ข้อตรวจพบ}
  จึงเรียนมาเพื่อโปรดทราบและพิจารณาสั่งการ`

/**
 * Builds the urgent report (รายงานด่วน), a memo that informs the governor of a serious finding before the audit is
 * finished.
 */
const urgentMemo = (row: FindingRow, unitName: string) => ({
  title: `รายงานด่วนข้อตรวจพบที่อาจก่อให้เกิดความเสียหายต่อทางราชการ: ${row.title}`,
  ...buildBodyFromStandardWording({
    kind: 'serious-finding',
    unitId: row.unitId,
    shipped,
    required: {
      หน่วยรับตรวจ: row.agencyName,
      วันที่พบ: formatLongDateOrDash(row.seriousNotedOn),
      ข้อตรวจพบ: [...findingPartBlocks(row), ...findingAmountBlocks(row)],
    },
    optional: {
      หน่วยตรวจสอบ: unitName,
      เรื่องที่ตรวจสอบ: row.engagementTitle ?? row.title,
      งานที่ปฏิบัติ: formatAuditWorkPhrase(row.engagementTitle ?? row.title),
      ระดับความสำคัญ: row.severity,
    },
  }),
})

export const urgentLetterTemplate: DocumentTemplate = {
  name: 'serious-finding',
  view: 'audit/print',
  async draw(deps, db, id) {
    const row = await findingById(db, id)
    if (!row?.seriousNotedOn) return null
    const unitName = (await loadAuditUnitNames(db, [row.unitId])).get(row.unitId) ?? ''
    const day = row.seriousReportedOn ?? deps.clock.today()
    return buildMemoToGovernor(
      deps,
      db,
      {...urgentMemo(row, unitName), unitId: row.unitId},
      {day, back: findingPath(id), letter: row.seriousLetter},
    )
  },
  async requireAuthor(deps, db, caller, id) {
    const finding = await requireFindingAuthor(deps, db, caller, id, 'work')
    const stage = finding.seriousReportedOn === null ? 'draft' : 'frozen'
    return {
      record: buildFindingEventSubject(finding),
      href: urgentLetterPath(id),
      signatureForm: `${findingPath(id)}/urgent-report`,
      stage,
    }
  },
  unkept: unarchivedDocumentsQuery('serious-finding', 'finding', 'seriousReportedOn'),
}
