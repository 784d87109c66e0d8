// The letter that sends the agencies the report, with what the governor has ordered.
import type {Reader} from '#core'
import {
  buildLabelledDocumentBlocks,
  buildMemorandumModel,
  formatOfficePosition,
  listRecordDecisions,
  loadDocumentSigning,
  loadOfficeNames,
} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentTemplate, loadLastEditionModel} from '#services/documents'
import {formatLongDateOrDash} from '../../follow-up/finding/finding.paper.ts'
import {listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {auditLettersMatter} from '../../letter-signing.ts'
import {buildEngagementEventSubject, requireEngagementAuthor} from '../engagement/authorship.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {formatAuditWorkPhrase, isConsulting} from '../engagement/engagement.ts'
import {formatNoticeReference, loadAuditeeAddressee, loadAuditLetterParties} from '../engagement/notice.page.ts'
import {listDistributions, listEngagementReports, listReportOrders} from './report.store.ts'
import {engagementReportPath, isReportDecided} from './report.ts'
import {buildReportOrdersSection} from './report-document.ts'

/**
 * Finds the distribution entry for sending the report's current version to the audited agency. That entry gives the
 * covering letter its number and date.
 */
export async function findReportSentToAgency(db: Reader, id: string) {
  const engagement = await engagementById(db, id)
  const decisionId = (await listEngagementReports(db, id)).find(isReportDecided)?.decisionId
  if (!engagement || !decisionId) return undefined
  // Also match the recipient in the archived letter, because the agency may have been renamed since.
  const archived = await loadLastEditionModel<{sentTo: string}>(db, coveringLetter.name, id)
  // Find the record of sending this report to the agency. Records older than the governor's decision are for an earlier
  // version of the report. IDs increase over time, so comparing them excludes those. Emails without a letter number,
  // stored as '-', are excluded too.
  return (await listDistributions(db, id)).find(
    (entry) =>
      entry.paper === 'report' &&
      entry.id > decisionId &&
      entry.letter !== '-' &&
      (entry.recipient === archived?.sentTo || entry.recipient.includes(engagement.agencyName)),
  )
}

export const coveringLetterPath = (id: string): string => `${engagementReportPath(id)}/letter`

const defaultWordingWithOrders = `
  ตามที่{หน่วยตรวจสอบ}ได้{งานที่ปฏิบัติ} ของ{หน่วยรับตรวจ} นั้น
  {ผู้พิจารณารายงาน}ได้รับทราบรายงานตามสิ่งที่ส่งมาด้วยแล้ว เมื่อวันที่ {วันที่พิจารณา} และสั่งการให้ดำเนินการ ดังนี้
  {ผลการพิจารณา}
  จึงเรียนมาเพื่อทราบและดำเนินการ แล้วรายงานผลพร้อมหลักฐานให้{หน่วยตรวจสอบ}ทราบด้วย`

const defaultWordingWithoutOrders = `
  ตามที่{หน่วยตรวจสอบ}ได้{งานที่ปฏิบัติ} ของ{หน่วยรับตรวจ} นั้น
  {ผู้พิจารณารายงาน}ได้รับทราบรายงานตามสิ่งที่ส่งมาด้วยแล้ว เมื่อวันที่ {วันที่พิจารณา}
  {ผลการพิจารณา}
  จึงเรียนมาเพื่อทราบและดำเนินการในส่วนที่เกี่ยวข้องต่อไป`

export const coveringLetter: DocumentTemplate = {
  name: 'report-letter',
  view: 'audit/letter',
  async draw(deps, db, id) {
    const engagement = await engagementById(db, id)
    const report = (await listEngagementReports(db, id)).find(isReportDecided)
    const decision = (await listRecordDecisions(db, 'Engagement', id)).find((each) => each.id === report?.decisionId)
    if (!engagement || !report || !decision) return null
    const names = await loadOfficeNames(deps, db, engagement.unitId)
    const orders = report.state === 'ordered' ? await listReportOrders(db, report.id) : []
    const sending = await findReportSentToAgency(db, id)
    const work = isConsulting(engagement) ? 'ให้คำปรึกษา' : 'ตรวจสอบ'
    const day = sending?.sentOn ?? deps.clock.today()
    const hasOrders = orders.length > 0
    const {document, wording} = buildBodyFromStandardWording({
      kind: hasOrders ? 'report-letter-orders' : 'report-letter',
      unitId: engagement.unitId,
      shipped: hasOrders ? defaultWordingWithOrders : defaultWordingWithoutOrders,
      required: {
        ผลการพิจารณา: [
          ...(await buildReportOrdersSection(db, engagement, orders, await listEngagementFindings(db, id))),
          ...buildLabelledDocumentBlocks(hasOrders ? 'ข้อสั่งการเพิ่มเติม' : 'ความเห็น', report.governorWords),
        ],
      },
      optional: {
        หน่วยตรวจสอบ: names.unit,
        ลักษณะงาน: work,
        งานที่ปฏิบัติ: formatAuditWorkPhrase(engagement.title, work),
        เรื่อง: engagement.title,
        หน่วยรับตรวจ: engagement.agencyName,
        ผู้พิจารณารายงาน: formatOfficePosition('governor', names),
        วันที่พิจารณา: formatLongDateOrDash(decision.closedOn),
      },
    })
    const agencyIds = [...new Set([engagement, ...orders].map(({agencyId}) => agencyId))]
    const addressees = await Promise.all(agencyIds.map((agencyId) => loadAuditeeAddressee(deps, db, {agencyId})))
    // A delegate who may decide on the report may also sign the letter that sends it.
    const matter = [auditLettersMatter, decision.matter]
    const signing = await loadDocumentSigning(deps, db, {
      unitId: engagement.unitId,
      matter,
      day,
      concernedUnits: agencyIds,
    })
    const sheet = buildMemorandumModel({
      title: `แจ้งผลการ${formatAuditWorkPhrase(engagement.title, work)}`,
      to: addressees.join(', '),
      from: names.office,
      letter: sending?.letter ?? null,
      day,
      document,
    })
    const enclosed = `รายงานผลการ${work}${report.edition > 1 ? ` ฉบับที่ ${report.edition}` : ''} จำนวน 1 ชุด`
    const sentTo = sending?.recipient ?? null
    const date = sending ? sheet.date : null
    const model = {
      ...sheet,
      date,
      sentTo,
      enclosed,
      refers: formatNoticeReference(engagement, names.office),
      ...signing.model,
      responsibleUnit: names.unit,
      back: engagementReportPath(id),
    }
    return {model, wording, signing, named: await loadAuditLetterParties(deps, db, engagement)}
  },
  async requireAuthor(deps, db, caller, id) {
    const engagement = await requireEngagementAuthor(deps, db, caller, id, 'work')
    const isDraft = !(await findReportSentToAgency(db, id))
    return {
      record: buildEngagementEventSubject(engagement),
      href: coveringLetterPath(id),
      stage: isDraft ? 'draft' : 'frozen',
    }
  },
  // `unkept` lists past documents that still need archiving, and there are none. Before this template existed, offices
  // wrote the covering letter outside Mukda.
  unkept: async () => [],
}
