// The province's four internal control forms (ปค.1, 4, 5 and 6), and the approval request by which the governor signs
// them.

import type {Reader} from '#core'
import {conflict} from '#lib'
import {
  type ApprovalKind,
  findExpectedSigner,
  findOpenDecision,
  headingBlock,
  linesToBlocks,
  listRecordDecisions,
  parseDecisionContent,
  textBlock,
} from '#services/approvals'
import {
  archiveIssuedDocument,
  buildBodyFromStandardWording,
  type DocumentBlock,
  type DocumentTemplate,
  replaceArchivedSignature,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {formatSignerNameLine, listPaperEntries, loadSignatureLines} from '#services/signatures'
import {fiscalYearEnd} from '#thai'
import {controlApprovalTypes, governorApprovalRoutes, reportPath, reportSubject} from '../control.ts'
import {
  buildControlComponentsForm,
  buildControlDocument,
  buildControlEvaluationForm,
  buildUnverifiedWordingWarnings,
  type ControlFormPage,
  type ControlFormRow,
  controlPrintViewName,
  formatFiscalYearEnd,
  formatLongThaiDate,
  paperOnlyFormPlaceholder,
} from '../sheet.ts'
import type {ReportTable, ReviewTable} from '../tables.ts'
import {listControlReportFacts} from './report.facts.ts'
import {controlReports, findControlReview, reportById} from './report.store.ts'
import {controlReportTexts} from './report.texts.ts'
import {isDisputedByAuditors, type MergedReport, parseMergedReport} from './report.ts'

export const chiefAuditorTitle = 'หัวหน้าหน่วยงานตรวจสอบภายใน'
const standard = 'หลักเกณฑ์กระทรวงการคลังว่าด้วยมาตรฐานและหลักเกณฑ์ปฏิบัติการควบคุมภายในสำหรับหน่วยงานของรัฐ พ.ศ. 2561'
const assurance =
  'โดยมีวัตถุประสงค์เพื่อให้ความมั่นใจอย่างสมเหตุสมผลว่า ภารกิจของหน่วยงานจะบรรลุวัตถุประสงค์ของการควบคุมภายใน ด้านการดำเนินงานที่มีประสิทธิผล ประสิทธิภาพ ด้านการรายงานที่เกี่ยวกับการเงินและไม่ใช่การเงินที่เชื่อถือได้ ทันเวลา และโปร่งใส รวมทั้งด้านการปฏิบัติตามกฎหมาย ระเบียบ และข้อบังคับที่เกี่ยวข้องกับการดำเนินงาน'
const adequate = `มีความเพียงพอ ปฏิบัติตามอย่างต่อเนื่อง และเป็นไปตาม${standard}`
const notAdequate = `ยังไม่เพียงพอตาม${standard}`
const auditorDisagreementText = 'โดยเห็นว่าการควบคุมภายในยังไม่เพียงพอ ซึ่งต่างจากคำรับรองในแบบ ปค.1'

const governorOf = ({province}: MergedReport) => `ผู้ว่าราชการ${province}`

/**
 * Builds the internal control certificate (form ปค.1). It states management's conclusion on whether internal control is
 * adequate. If the auditors' signed review is less favourable, the certificate says so.
 */
function formOne(report: ReportTable, merged: MergedReport, review: ReviewTable | undefined): ControlFormPage {
  const {fiscalYear, addressee, conclusion} = report
  const {province, rows, missing, uncalled, inadequate, amends} = merged
  const open = rows.filter(({improvement}) => improvement !== null)
  const listed = (part: number, describe: (row: ControlFormRow) => string) =>
    open.map((row, at) => textBlock(`${part}.${at + 1} ${describe(row)}`))
  const remaining = [
    textBlock(`${inadequate ? 'ในการนี้' : 'อย่างไรก็ดี'} มีความเสี่ยงและได้กำหนดปรับปรุงการควบคุมภายในในปีงบประมาณถัดไป สรุปได้ดังนี้`),
    headingBlock('1. ความเสี่ยงที่มีอยู่ที่ต้องกำหนดปรับปรุงการควบคุมภายใน'),
    ...listed(1, (row) => `${row.remaining} (${row.agency})`),
    headingBlock('2. การปรับปรุงการควบคุมภายใน'),
    ...listed(2, (row) => `${row.improvement}`),
  ]
  return {
    form: 'แบบ ปค.1',
    head: ['หนังสือรับรองการประเมินผลการควบคุมภายใน', '(ระดับหน่วยงานของรัฐ)'],
    to: addressee ?? '',
    blocks: [
      ...(amends
        ? [textBlock(`ฉบับแก้ไขของรายงานที่ลงนามเมื่อวันที่ ${formatLongThaiDate(amends.signedOn)} เหตุที่แก้ไข: ${amends.reason}`)]
        : []),
      textBlock(
        `${province} ได้ประเมินผลการควบคุมภายในของหน่วยงาน สำหรับปีสิ้นสุดวันที่ ${formatFiscalYearEnd(fiscalYear)} ด้วยวิธีการที่หน่วยงานกำหนด ซึ่งเป็นไปตาม${standard} ${assurance}`,
      ),
      textBlock(
        `จากผลการประเมินดังกล่าว ${province} เห็นว่าการควบคุมภายในของหน่วยงาน${inadequate ? `${notAdequate} โดยมีผลการประเมินโดยรวมดังนี้` : adequate}`,
      ),
      ...(inadequate ? linesToBlocks(conclusion) : []),
      ...(isDisputedByAuditors(merged, review)
        ? [textBlock('ผู้ตรวจสอบภายในสอบทานแล้วเห็นว่าการควบคุมภายในยังไม่เพียงพอ รายละเอียดตามแบบ ปค.6')]
        : []),
      ...(missing.length > 0 ? [textBlock(`ทั้งนี้ ไม่รวมหน่วยงานที่ยังไม่ได้ส่งผลการประเมิน ได้แก่ ${missing.join(' ')}`)] : []),
      ...(uncalled ? [textBlock(`การประเมินนี้ไม่ครอบคลุมหน่วยงานที่ไม่ได้แจ้งให้ประเมิน ${uncalled} หน่วยงาน`)] : []),
      ...(open.length > 0 ? remaining : []),
    ],
  }
}

function formSix(
  {fiscalYear}: ReportTable,
  merged: MergedReport,
  {opinion, risksSeen, observations}: ReviewTable,
): ControlFormPage {
  const {province} = merged
  const parts: [string, string | null][] = [
    ['ความเสี่ยง', risksSeen],
    ['การควบคุมภายในและหรือการปรับปรุงการควบคุมภายใน', observations],
  ]
  const observed = parts
    .filter(([, text]) => text !== null)
    .flatMap(([title, text], at) => [headingBlock(`${at + 1}. ${title}`), ...linesToBlocks(text)])
  const verdict = opinion === 'inadequate' ? notAdequate : adequate
  const opening = `${opinion === 'inadequate' ? 'โดย' : 'อย่างไรก็ดี '}มีข้อตรวจพบและหรือข้อสังเกตเกี่ยวกับความเสี่ยง การควบคุมภายในและหรือการปรับปรุงการควบคุมภายใน สรุปได้ดังนี้`
  return {
    form: 'แบบ ปค.6',
    head: ['รายงานการสอบทานการประเมินผลการควบคุมภายในของผู้ตรวจสอบภายใน'],
    to: governorOf(merged),
    blocks: [
      textBlock(
        `ผู้ตรวจสอบภายในของ${province} ได้สอบทานการประเมินผลการควบคุมภายในของหน่วยงาน สำหรับปีสิ้นสุดวันที่ ${formatFiscalYearEnd(fiscalYear)} ด้วยวิธีการสอบทานตาม${standard} ${assurance}`,
      ),
      textBlock(`จากผลการสอบทานดังกล่าว ผู้ตรวจสอบภายในเห็นว่าการควบคุมภายในของ${province}${verdict}`),
      ...(observed.length > 0 ? [textBlock(opening), ...observed] : []),
    ],
  }
}

const signedByGovernor = {
  1: formOne,
  4: (report: ReportTable, {province}: MergedReport) => buildControlComponentsForm(province, report),
  5: ({fiscalYear}: ReportTable, {province, rows}: MergedReport) =>
    buildControlEvaluationForm(province, fiscalYear, rows),
}

const titleOf = (form: number, {fiscalYear}: ReportTable, {province}: MergedReport) =>
  `ปค.${form} ปีงบประมาณ ${fiscalYear} ${province}`

/** Gives a form the text that the pending request embeds, so that the form is archived as it was submitted. */
async function withSubmittedBlocks(db: Reader, id: string, page: ControlFormPage): Promise<ControlFormPage> {
  const request = await findOpenDecision(db, reportSubject, id)
  const embedded = request ? parseDecisionContent(request).blocks : []
  const startsWith = (name: string) => (block: DocumentBlock) => block.kind === 'heading' && block.text.startsWith(name)
  const start = embedded.findIndex(startsWith(`${page.form} `))
  if (start < 0) return page
  const rest = embedded.slice(start + (page.to ? 2 : 1))
  const next = rest.findIndex(startsWith('แบบ ปค.'))
  // The last form ends with a table. Paragraphs after it belong to the office's own wording of the request.
  return {...page, blocks: rest.slice(0, next < 0 ? rest.findLastIndex(({kind}) => kind === 'table') + 1 : next)}
}

const sheet = (form: 1 | 4 | 5): DocumentTemplate => ({
  name: `control-form-${form}`,
  view: controlPrintViewName,
  async draw(deps, db, id) {
    const report = await reportById(db, id)
    const merged = report && parseMergedReport(report)
    if (!report || !merged) return null
    const {unitId, signedOn: on} = report
    const signature = await loadSignatureLines(db, report.signatureId)
    const toSign = {matter: controlApprovalTypes.certificate, subjectId: id, unitId, day: on}
    const {lines} = await findExpectedSigner(deps, db, toSign)
    const signing = {signature, on, unsigned: lines, isUp: report.state === 'proposed'}
    const texts = report.state === 'collecting' && (await controlReportTexts.resolve(deps, db, report))
    const current = {...report, ...texts}
    const leaf = merged.onPaper
      ? {form: `แบบ ปค.${form}`, head: [titleOf(form, report, merged)], blocks: [textBlock(paperOnlyFormPlaceholder)]}
      : await withSubmittedBlocks(db, id, signedByGovernor[form](current, merged, await findControlReview(db, id)))
    return buildControlDocument(titleOf(form, report, merged), reportPath(id), [leaf], signing)
  },
  unkept: unarchivedDocumentsQuery(`control-form-${form}`, 'controlReport', 'signedOn'),
})

const reviewSheet: DocumentTemplate = {
  name: 'control-form-6',
  view: controlPrintViewName,
  async draw(_deps, db, id) {
    const report = await reportById(db, id)
    const review = await findControlReview(db, id)
    const merged = report && parseMergedReport(report)
    if (!report || !merged || !review) return null
    const signing = {
      signature: await loadSignatureLines(db, review.signatureId),
      on: review.signedOn,
      unsigned: [formatSignerNameLine(), chiefAuditorTitle],
    }
    return buildControlDocument(titleOf(6, report, merged), reportPath(id), [formSix(report, merged, review)], signing)
  },
  unkept: unarchivedDocumentsQuery('control-form-6', 'controlReview', 'signedOn', {}, 'reportId'),
}

/** The templates of the province's forms, by form number. Each is archived under the report's ID. */
export const controlReportPrintTemplates = {1: sheet(1), 4: sheet(4), 5: sheet(5), 6: reviewSheet}

const toEmbeddedBlocks = ({form, head, to, blocks}: ControlFormPage): DocumentBlock[] => [
  headingBlock(`${form} ${head[to === undefined ? 1 : 0]}`),
  ...(to ? [textBlock(`เรียน ${to}`)] : []),
  ...blocks,
]

const shippedRequest = `
  ฝ่ายเลขานุการได้รวมผลการประเมินการควบคุมภายในของ {จำนวนหน่วยงานที่ส่ง} หน่วยงาน จากที่แจ้งให้ประเมิน {จำนวนหน่วยงานที่แจ้ง} หน่วยงาน และผู้ตรวจสอบภายในได้สอบทานแล้วเมื่อวันที่ {วันที่สอบทาน} {ความเห็นต่างของผู้ตรวจสอบภายใน} ดังนี้
  {แบบรายงาน}
  จึงเรียนมาเพื่อโปรดพิจารณาลงนามในแบบ ปค.1 ปค.4 และ ปค.5`

export const controlCertificateApprovalKind: ApprovalKind = {
  label: 'control.report',
  subject: reportSubject,
  routes: governorApprovalRoutes('signature'),
  href: reportPath,
  async earliestDay(db, id) {
    const report = await reportById(db, id)
    const reviewedOn = (await findControlReview(db, id))?.signedOn ?? ''
    return report && [fiscalYearEnd(report.fiscalYear), reviewedOn].sort().at(-1)
  },
  doubt: async (db, _, t) => (await buildUnverifiedWordingWarnings(db, t, true))[0]?.text,
  async requireAuthor(_, db, {ability}, id) {
    const {unitId, state} = await controlReports.require(db, ability, id, 'edit')
    const record = {subject: reportSubject, subjectId: id, unitId}
    return {record, href: `${reportPath(id)}/proposal`, stage: state === 'reviewed' ? 'draft' : 'frozen'}
  },
  async draw(db, id) {
    const report = await reportById(db, id)
    const review = await findControlReview(db, id)
    const merged = report && parseMergedReport(report)
    if (!report || !merged) return null
    const {sent, missing, province} = merged
    const title = `รายงานการประเมินผลการควบคุมภายใน ประจำปีงบประมาณ พ.ศ. ${report.fiscalYear}${merged.amends ? ' (ฉบับแก้ไข)' : ''}`
    const about = {unitId: report.unitId, unitName: province, title, amount: null}
    if (merged.onPaper)
      return {
        ...about,
        document: {opening: paperOnlyFormPlaceholder, blocks: [], closing: ''},
        facts: {ปีงบประมาณ: report.fiscalYear},
      }
    if (review?.state !== 'signed' || !review.signedOn) return null
    const leaves = [formOne(report, merged, review), formSix(report, merged, review)]
    const annexes = [signedByGovernor[4](report, merged), signedByGovernor[5](report, merged)]
    return {
      ...about,
      facts: listControlReportFacts(report, merged, review),
      ...buildBodyFromStandardWording({
        kind: controlApprovalTypes.certificate,
        unitId: report.unitId,
        shipped: shippedRequest,
        required: {
          แบบรายงาน: [...leaves, ...annexes].flatMap(toEmbeddedBlocks),
          // The sentence about the auditors' dissenting opinion is a required part of the text. The auditors signed
          // that opinion, so the user who submits the report may not edit it out.
          ความเห็นต่างของผู้ตรวจสอบภายใน: isDisputedByAuditors(merged, review) ? auditorDisagreementText : '',
        },
        optional: {
          จำนวนหน่วยงานที่ส่ง: String(sent),
          จำนวนหน่วยงานที่แจ้ง: String(sent + missing.length),
          วันที่สอบทาน: formatLongThaiDate(review.signedOn),
        },
      }),
    }
  },
  async ended(tx, id, {state, on, signatureId = null}, deps) {
    const report = await controlReports.locked(tx, id, null)
    if (state !== 'approved') return controlReports.change(tx, report, {state: 'reviewed'}, 'came-back')
    await controlReports.change(tx, report, {state: 'signed', signedOn: on, signatureId}, 'signed')
    for (const form of [1, 4, 5] as const)
      await archiveIssuedDocument(tx, deps, controlReportPrintTemplates[form], id, {on})
  },
  async correctSigner(tx, subjectId, correction) {
    for (const form of [1, 4, 5] as const)
      await replaceArchivedSignature(tx, {kind: controlReportPrintTemplates[form].name, subjectId}, correction)
  },
  async reopen(tx, id) {
    const report = await controlReports.locked(tx, id, null)
    const isFromPaper = (await listPaperEntries(tx.db, {subject: reportSubject, id})).length > 0
    const isBeingAmended = report.signedOn === null && parseMergedReport(report)?.amends
    const [latest] = await listRecordDecisions(tx.db, reportSubject, id)
    const isOfDroppedAmendment = report.signedOn !== null && latest?.state !== 'approved'
    if (
      isFromPaper ||
      isOfDroppedAmendment ||
      isBeingAmended ||
      (report.state !== 'reviewed' && report.state !== 'signed')
    )
      throw conflict('decision.problem.tookEffect')
    await controlReports.change(tx, report, {state: 'proposed', signedOn: null, signatureId: null}, 'proposed')
  },
}
