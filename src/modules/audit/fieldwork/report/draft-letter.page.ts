// The letter that sends the agency the draft report.

import {type DocumentBlock, letterheadOf, memo, officeNames, postOf} from '#services/approvals'
import {type DocumentTemplate, shippedBody, unarchivedIn} from '#services/documents'
import {formatDay} from '#thai'
import {chiefAuditorName} from '../../chief-auditor.store.ts'
import {findingBlocks} from '../../follow-up/finding/finding.paper.ts'
import {type FindingRow, findingsOf} from '../../follow-up/finding/finding.store.ts'
import {missingParts} from '../../follow-up/finding/finding.ts'
import {engagementRecord, requireEngagementAuthor} from '../engagement/authorship.ts'
import {type EngagementRow, engagementById} from '../engagement/engagement.store.ts'
import {isConsulting, workPhrase} from '../engagement/engagement.ts'
import {addresseeOf, partiesOf} from '../engagement/notice.page.ts'
import {gapBlocks} from '../matrix/matrix.paper.ts'
import {matrixOf} from '../matrix/matrix.store.ts'
import {distributionsOf} from './report.store.ts'
import {reportPath} from './report.ts'

export const draftLetterPath = (id: string): string => `${reportPath(id)}/draft-letter`

/**
 * Whether the letter for the draft report can be drafted. This is already possible during fieldwork, because one form
 * both ends fieldwork and records the signed letter.
 */
export const isDraftLetterOpen = (engagement: EngagementRow): boolean =>
  !isConsulting(engagement) && !engagement.draftIssuedOn && ['fieldwork', 'draft-report'].includes(engagement.state)

export const draftReportLetter: DocumentTemplate = {
  name: 'draft-report',
  view: 'audit/letter',
  async draw(deps, db, id) {
    const engagement = await engagementById(db, id)
    if (!engagement || (!engagement.draftIssuedOn && !isDraftLetterOpen(engagement))) return null
    const {draftIssuedOn} = engagement
    const day = draftIssuedOn ?? deps.clock.today()
    const findings = (await findingsOf(db, id)).filter(
      (row) => row.issuedOn !== null || (!draftIssuedOn && missingParts(row).length === 0),
    )
    const names = await officeNames(deps, db, engagement.unitId)
    const from = await letterheadOf(deps, db, engagement.unitId)
    const letter = (await distributionsOf(db, id)).find(({paper}) => paper === 'draft-report')?.letter ?? null
    const to = await addresseeOf(deps, db, engagement)
    const gaps = gapBlocks({matrix: await matrixOf(db, id), findings})
    const {document, wording} = letterBody(engagement, findings, names.unit, gaps)
    const sheet = memo({title: `ร่างรายงานผลการ${workPhrase(engagement.title)}`, document, to, letter, day, from})
    const model = {
      ...sheet,
      date: draftIssuedOn && sheet.date,
      signerName: await chiefAuditorName(db, engagement.unitId, day),
      signer: postOf('unit-head', names),
      responsibleUnit: names.unit,
      back: reportPath(id),
    }
    return {model, wording, named: await partiesOf(deps, db, engagement)}
  },
  async requireAuthor(deps, db, caller, id) {
    const engagement = await requireEngagementAuthor(deps, db, caller, id, 'lead')
    const isDraft = isDraftLetterOpen(engagement)
    return {record: engagementRecord(engagement), href: draftLetterPath(id), stage: isDraft ? 'draft' : 'frozen'}
  },
  unkept: unarchivedIn('draft-report', 'engagement', 'draftIssuedOn'),
}

const shipped = `
  ตามที่{หน่วยตรวจสอบ}ได้{งานที่ปฏิบัติ} นั้น บัดนี้การปฏิบัติงานเสร็จสิ้นแล้ว ขอส่งร่างรายงานผลการตรวจสอบ ซึ่ง{จำนวนข้อตรวจพบ} มาเพื่อโปรดพิจารณา
  {ข้อตรวจพบ}
  {ผลการประเมินการควบคุม}
  จึงเรียนมาเพื่อโปรดแจ้งผลการพิจารณา{สิ่งที่ขอให้ชี้แจง} {กำหนดชี้แจง} จะขอบคุณยิ่ง`

const requestedResponse = 'เป็นรายข้อ ว่าเห็นด้วย เห็นด้วยบางส่วน หรือไม่เห็นด้วยพร้อมเหตุผล ตลอดจนการดำเนินการ ผู้รับผิดชอบ และกำหนดเวลา'

/** The letter to the agency, with all findings and the date by which to answer. */
function letterBody(
  engagement: EngagementRow,
  findings: readonly FindingRow[],
  unitName: string,
  gaps: DocumentBlock[],
) {
  const due = engagement.responseDueOn
  // The time to respond runs from the letter's date, so a draft leaves both days to be written in by hand.
  const dueDay = engagement.draftIssuedOn ? due && formatDay(due, 'th', 'long') : '.'.repeat(32)
  return shippedBody({
    kind: 'draft-report',
    unitId: engagement.unitId,
    shipped,
    required: {
      ข้อตรวจพบ: findings.flatMap(findingBlocks),
      ผลการประเมินการควบคุม: gaps,
      กำหนดชี้แจง: dueDay ? `ภายในวันที่ ${dueDay}` : '',
    },
    optional: {
      หน่วยตรวจสอบ: unitName,
      เรื่องที่ตรวจสอบ: engagement.title,
      งานที่ปฏิบัติ: workPhrase(engagement.title),
      จำนวนข้อตรวจพบ: findings.length > 0 ? `มีข้อตรวจพบ ${findings.length} ข้อ` : 'ไม่มีข้อตรวจพบ',
      สิ่งที่ขอให้ชี้แจง: findings.length > 0 ? requestedResponse : '',
    },
  })
}
