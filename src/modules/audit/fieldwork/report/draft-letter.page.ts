// The letter that sends the agency the draft report.

import {type DocumentBlock, type DocumentBody, letterheadOf, memo, officeNames, postOf} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {formatDay} from '#thai'
import {findingBlocks} from '../../follow-up/finding/finding.paper.ts'
import {type FindingRow, findingsOf} from '../../follow-up/finding/finding.store.ts'
import {chiefAuditorName} from '../../memorandum.ts'
import {type EngagementRow, engagementById} from '../engagement/engagement.store.ts'
import {addresseeOf, partiesOf} from '../engagement/notice.page.ts'
import {gapBlocks} from '../matrix/matrix.paper.ts'
import {matrixOf} from '../matrix/matrix.store.ts'
import {distributionsOf} from './report.store.ts'
import {reportPath} from './report.ts'

export const draftReportLetter: DocumentTemplate = {
  name: 'draft-report',
  view: 'audit/letter',
  async draw(deps, db, id) {
    const engagement = await engagementById(db, id)
    if (!engagement?.draftIssuedOn) return null
    const findings = (await findingsOf(db, id)).filter(({issuedOn}) => issuedOn !== null)
    const names = await officeNames(deps, db, engagement.unitId)
    const from = await letterheadOf(deps, db, engagement.unitId)
    const letter = (await distributionsOf(db, id)).find(({paper}) => paper === 'draft-report')?.letter ?? null
    const to = await addresseeOf(deps, db, engagement)
    const sheet = memo({
      ...draftLetter(engagement, findings, names.unit, gapBlocks({matrix: await matrixOf(db, id), findings})),
      to,
      letter,
      day: engagement.draftIssuedOn,
      from,
    })
    const signerName = await chiefAuditorName(db, engagement.draftIssuedOn)
    const model = {...sheet, signerName, signer: postOf('unit-head', names), back: reportPath(id)}
    return {model, named: await partiesOf(deps, db, engagement)}
  },
  unkept: unarchivedIn('draft-report', 'engagement', 'draftIssuedOn'),
}

/** The letter to the agency, with all findings and the date by which to answer. */
function draftLetter(
  engagement: EngagementRow,
  findings: readonly FindingRow[],
  unitName: string,
  gaps: DocumentBlock[],
) {
  const due = engagement.responseDueOn
  const document: DocumentBody = {
    opening: `ตามที่${unitName}ได้ตรวจสอบเรื่อง “${engagement.title}” นั้น บัดนี้การปฏิบัติงานเสร็จสิ้นแล้ว ขอส่งร่างรายงานผลการตรวจสอบจำนวน ${findings.length} ข้อตรวจพบ มาเพื่อโปรดพิจารณาชี้แจง ดังนี้`,
    blocks: [...findings.flatMap(findingBlocks), ...gaps],
    closing: `จึงเรียนมาเพื่อโปรดแจ้งผลการพิจารณาเป็นรายข้อ ว่าเห็นด้วย เห็นด้วยบางส่วน หรือไม่เห็นด้วยพร้อมเหตุผล ตลอดจนการดำเนินการ ผู้รับผิดชอบ และกำหนดเวลา${due ? ` ภายในวันที่ ${formatDay(due, 'th', 'long')}` : ''} จะขอบคุณยิ่ง`,
  }
  return {title: `ร่างรายงานผลการตรวจสอบ ${engagement.title}`, document}
}
