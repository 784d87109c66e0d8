// The letter that sends an agency the report, with what the governor has ordered. If the report concerns several
// agencies, it is not enclosed, and each agency's letter has that agency's part of it.

import type {Reader} from '#core'
import {orNotFound, pluckIds} from '#lib'
import {
  buildLabelledDocumentBlocks,
  buildMemorandumModel,
  headingBlock,
  listRecordDecisions,
  textBlock,
} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentBlock,
  type DocumentTemplate,
  loadDocumentSigning,
} from '#services/documents'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {agencyResponseBlocks, loadLatestResponsesByFinding} from '../../follow-up/finding/answer/answer.paper.ts'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {listIssuedFindingEditions} from '../../follow-up/finding/edition/edition.store.ts'
import {findingAmendmentBlocks, withdrawnFindingBlocks} from '../../follow-up/finding/edition/edition.text.ts'
import {findingBlocks, formatLongDateOrDash} from '../../follow-up/finding/finding.paper.ts'
import {listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {auditLettersMatter} from '../../letter-signing.ts'
import {buildEngagementEventSubject, requireEngagementAuthor} from '../engagement/authorship.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {formatAuditWorkPhrase, isConsulting} from '../engagement/engagement.ts'
import {loadAuditeeAddressee, loadAuditLetterParties} from '../engagement/notice.page.ts'
import {
  findLetterEngagement,
  formatLetterReference,
  listResultLetters,
  loadLetterControlGaps,
  type ResultLetter,
  resultLetterFormPath,
  resultLetterPrintPath,
} from './agency-letter.ts'
import {hasLapsed} from './order.ts'
import {listEngagementReports} from './report.store.ts'
import {engagementReportPath, isReportDecided} from './report.ts'
import {buildReportOrdersSection} from './report-orders.paper.ts'
import {buildAgencyTestsSection} from './test-results.paper.ts'

/**
 * Finds the distribution entry for sending the report's current version to the audited agency. That entry gives the
 * covering letter its number and date.
 */
export async function findReportSentToAgency(db: Reader, id: string) {
  const engagement = await engagementById(db, id)
  return engagement && (await listResultLetters(db, engagement))[0]?.entry
}

async function findResultLetter(db: Reader, id: string) {
  const engagement = await findLetterEngagement(db, id)
  return engagement && (await listResultLetters(db, engagement)).find((letter) => letter.id === id)
}

/** Builds an agency's part of the report: its test results, its findings with its responses, and its control gaps. */
async function buildAgencyPart(db: Reader, letter: ResultLetter): Promise<DocumentBlock[]> {
  const {id, responseDueOn} = letter.engagement
  const issued = letter.findings.filter(({issuedOn}) => issuedOn !== null)
  const responses = await loadLatestResponsesByFinding(db, await listConfirmedResponses(db, id))
  const editions = (await listIssuedFindingEditions(db, id)).filter(({findingId}) =>
    pluckIds(issued).includes(findingId),
  )
  return [
    ...(letter.audited ? await buildAgencyTestsSection(db, id, letter.agencyId) : []),
    ...issued
      .filter(({state}) => state !== 'withdrawn')
      .flatMap((row) => [
        ...findingBlocks(row),
        ...findingAmendmentBlocks(editions, row.id),
        ...agencyResponseBlocks(row, responses.get(row.id), {responseDueOn, final: true}),
      ]),
    ...withdrawnFindingBlocks(editions),
    ...(await loadLetterControlGaps(db, letter)),
  ]
}

/** Cites the agency's result letter on an earlier edition of the report. */
function formatEarlierLetterReference({earlierEntries}: ResultLetter, office: string) {
  const earlier = earlierEntries.at(-1)
  return earlier && `หนังสือ${office} ที่ ${earlier.letter} ลงวันที่ ${formatLongDateOrDash(earlier.sentOn)}`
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

const defaultWordingOfPart = `
  ตามที่{หน่วยตรวจสอบ}ได้{งานที่ปฏิบัติ} นั้น
  {ผู้พิจารณารายงาน}ได้รับทราบรายงานแล้ว เมื่อวันที่ {วันที่พิจารณา} จึงขอแจ้งผลเฉพาะส่วนที่เกี่ยวข้องกับ{หน่วยรับตรวจ} ดังนี้
  {ผลการพิจารณา}
  จึงเรียนมาเพื่อทราบและดำเนินการในส่วนที่เกี่ยวข้อง แล้วรายงานผลพร้อมหลักฐานให้{หน่วยตรวจสอบ}ทราบด้วย`

const defaultWordingWithoutFindings = `
ตามที่{หน่วยตรวจสอบ}ได้{งานที่ปฏิบัติ} นั้น
{ผู้พิจารณารายงาน}ได้รับทราบรายงานแล้ว เมื่อวันที่ {วันที่พิจารณา} จึงขอแจ้งผลเฉพาะส่วนที่เกี่ยวข้องกับ{หน่วยรับตรวจ} ดังนี้
{ผลการพิจารณา}
จึงเรียนมาเพื่อทราบ`

export const coveringLetter: DocumentTemplate = {
  name: 'report-letter',
  view: 'audit/letter',
  async draw(deps, db, id) {
    const read = await findResultLetter(db, id)
    if (!read) return null
    const {engagement, agencyId, entry: sending, isShared} = read
    const report = (await listEngagementReports(db, engagement.id)).find(isReportDecided)
    const decision = (await listRecordDecisions(db, 'Engagement', engagement.id)).find(
      (each) => each.id === report?.decisionId,
    )
    if (!report || !decision) return null
    const names = await loadOfficeNames(deps, db, engagement.unitId)
    const orders = report.state === 'ordered' ? read.orders : []
    const work = isConsulting(engagement) ? 'ให้คำปรึกษา' : 'ตรวจสอบ'
    const day = sending?.sentOn ?? deps.clock.today()
    const hasOrders = orders.length > 0
    const hasFindings = read.findings.some(({state}) => state !== 'withdrawn')
    const {document, wording} = buildBodyFromStandardWording({
      ...(isShared
        ? hasFindings || orders.some((order) => !hasLapsed(order))
          ? {kind: 'report-letter-part', shipped: defaultWordingOfPart}
          : {kind: 'report-letter-no-findings', shipped: defaultWordingWithoutFindings}
        : hasOrders
          ? {kind: 'report-letter-orders', shipped: defaultWordingWithOrders}
          : {kind: 'report-letter', shipped: defaultWordingWithoutOrders}),
      unitId: engagement.unitId,
      required: {
        ผลการพิจารณา: [
          ...(isShared ? await buildAgencyPart(db, read) : []),
          ...(isShared && read.findings.length === 0 ? [textBlock('ไม่มีข้อตรวจพบ')] : []),
          ...(isShared && hasOrders ? [headingBlock('ข้อสั่งการ')] : []),
          ...(await buildReportOrdersSection(db, agencyId, orders, await listEngagementFindings(db, engagement.id))),
          ...buildLabelledDocumentBlocks(
            hasOrders ? 'ข้อสั่งการเพิ่มเติม' : 'ความเห็น',
            isShared ? null : report.governorWords,
          ),
        ],
      },
      optional: {
        หน่วยตรวจสอบ: names.unit,
        ลักษณะงาน: work,
        งานที่ปฏิบัติ: formatAuditWorkPhrase(engagement.title, work),
        เรื่อง: engagement.title,
        หน่วยรับตรวจ: read.agencyName,
        ผู้พิจารณารายงาน: formatOfficePosition('governor', names),
        วันที่พิจารณา: formatLongDateOrDash(decision.closedOn),
      },
    })
    // A delegate who may decide on the report may also sign the letter that sends it.
    const matter = [auditLettersMatter, decision.matter]
    const signing = await loadDocumentSigning(deps, db, {
      unitId: engagement.unitId,
      matter,
      day,
      concernedUnits: [agencyId],
    })
    // Such a letter has no enclosure that would show the report's edition.
    const isAmendedPart = isShared && report.edition > 1
    const sheet = buildMemorandumModel({
      title: `แจ้งผลการ${formatAuditWorkPhrase(engagement.title, work)}${isAmendedPart ? ` (แก้ไข ตามรายงานฉบับที่ ${report.edition})` : ''}`,
      to: await loadAuditeeAddressee(deps, db, read),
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
      agencyId,
      enclosed: isShared ? null : enclosed,
      refers:
        (isAmendedPart && formatEarlierLetterReference(read, names.office)) ||
        formatLetterReference(read, names.office),
      ...signing.model,
      responsibleUnit: names.unit,
      back: engagementReportPath(engagement.id),
    }
    return {model, wording, signing, named: await loadAuditLetterParties(deps, db, {...engagement, agencyId})}
  },
  async requireAuthor(deps, db, caller, id) {
    const engagementId = orNotFound(await findLetterEngagement(db, id)).id
    const engagement = await requireEngagementAuthor(deps, db, caller, engagementId, 'work')
    const isDraft = !(await findResultLetter(db, id))?.entry
    return {
      record: buildEngagementEventSubject(engagement),
      href: resultLetterPrintPath({id, engagement}),
      signatureForm: resultLetterFormPath({id, engagement}),
      stage: isDraft ? 'draft' : 'frozen',
    }
  },
  // `unkept` lists past documents that still need archiving, and there are none. Before this template existed, offices
  // wrote the covering letter outside Mukda.
  unkept: async () => [],
}
