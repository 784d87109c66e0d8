// The province's four internal control forms (ปค.1, 4, 5 and 6), and the approval request by which the governor signs
// them.

import {conflict} from '#lib'
import {type ApprovalKind, type DocumentBlock, decisionsOf, heading, holderName, lines, text} from '#services/approvals'
import {archiveIssued, type DocumentTemplate, shippedBody, unarchivedIn} from '#services/documents'
import {paperEntriesOf} from '#services/from-paper'
import {fiscalYearEnd} from '#thai'
import {matters, reportPath, reportSubject, routesTo} from '../control.ts'
import {
  formFive,
  formFour,
  type Leaf,
  longDay,
  type SheetRow,
  seeScan,
  sheetOf,
  sheetView,
  uncheckedFormNotes,
  yearEnd,
} from '../sheet.ts'
import type {ReportTable, ReviewTable} from '../tables.ts'
import {reportById, reports, reviewOf} from './report.store.ts'
import {isDisputed, type Merged, mergedOf} from './report.ts'

export const chiefAuditor = 'หัวหน้าหน่วยงานตรวจสอบภายใน'
const standard = 'หลักเกณฑ์กระทรวงการคลังว่าด้วยมาตรฐานและหลักเกณฑ์ปฏิบัติการควบคุมภายในสำหรับหน่วยงานของรัฐ พ.ศ. 2561'
const assurance =
  'โดยมีวัตถุประสงค์เพื่อให้ความมั่นใจอย่างสมเหตุสมผลว่า ภารกิจของหน่วยงานจะบรรลุวัตถุประสงค์ของการควบคุมภายใน ด้านการดำเนินงานที่มีประสิทธิผล ประสิทธิภาพ ด้านการรายงานที่เกี่ยวกับการเงินและไม่ใช่การเงินที่เชื่อถือได้ ทันเวลา และโปร่งใส รวมทั้งด้านการปฏิบัติตามกฎหมาย ระเบียบ และข้อบังคับที่เกี่ยวข้องกับการดำเนินงาน'
const adequate = `มีความเพียงพอ ปฏิบัติตามอย่างต่อเนื่อง และเป็นไปตาม${standard}`
const notAdequate = `ยังไม่เพียงพอตาม${standard}`
const contradicted = 'โดยเห็นว่าการควบคุมภายในยังไม่เพียงพอ ซึ่งต่างจากคำรับรองในแบบ ปค.1'

const governorOf = ({province}: Merged) => `ผู้ว่าราชการ${province}`

/**
 * Builds the certificate (ปค.1). It states management's own conclusion, and discloses if the auditors signed a worse
 * one.
 */
function formOne(report: ReportTable, merged: Merged, review: ReviewTable | undefined): Leaf {
  const {fiscalYear, addressee, conclusion} = report
  const {province, rows, missing, uncalled, inadequate, amends} = merged
  const open = rows.filter(({improvement}) => improvement !== null)
  const listed = (part: number, describe: (row: SheetRow) => string) =>
    open.map((row, at) => text(`${part}.${at + 1} ${describe(row)}`))
  const remaining = [
    text(`${inadequate ? 'ในการนี้' : 'อย่างไรก็ดี'} มีความเสี่ยงและได้กำหนดปรับปรุงการควบคุมภายในในปีงบประมาณถัดไป สรุปได้ดังนี้`),
    heading('1. ความเสี่ยงที่มีอยู่ที่ต้องกำหนดปรับปรุงการควบคุมภายใน'),
    ...listed(1, (row) => `${row.remaining} (${row.agency})`),
    heading('2. การปรับปรุงการควบคุมภายใน'),
    ...listed(2, (row) => `${row.improvement}`),
  ]
  return {
    form: 'แบบ ปค.1',
    head: ['หนังสือรับรองการประเมินผลการควบคุมภายใน', '(ระดับหน่วยงานของรัฐ)'],
    to: addressee ?? '',
    blocks: [
      ...(amends ? [text(`ฉบับแก้ไขของรายงานที่ลงนามเมื่อวันที่ ${longDay(amends.signedOn)} เหตุที่แก้ไข: ${amends.reason}`)] : []),
      text(
        `${province} ได้ประเมินผลการควบคุมภายในของหน่วยงาน สำหรับปีสิ้นสุดวันที่ ${yearEnd(fiscalYear)} ด้วยวิธีการที่หน่วยงานกำหนด ซึ่งเป็นไปตาม${standard} ${assurance}`,
      ),
      text(
        `จากผลการประเมินดังกล่าว ${province} เห็นว่าการควบคุมภายในของหน่วยงาน${inadequate ? `${notAdequate} โดยมีผลการประเมินโดยรวมดังนี้` : adequate}`,
      ),
      ...(inadequate ? lines(conclusion) : []),
      ...(isDisputed(merged, review)
        ? [text('ผู้ตรวจสอบภายในสอบทานแล้วเห็นว่าการควบคุมภายในยังไม่เพียงพอ รายละเอียดตามแบบ ปค.6')]
        : []),
      ...(missing.length > 0 ? [text(`ทั้งนี้ ไม่รวมหน่วยงานที่ยังไม่ได้ส่งผลการประเมิน ได้แก่ ${missing.join(' ')}`)] : []),
      ...(uncalled ? [text(`การประเมินนี้ไม่ครอบคลุมหน่วยงานที่ไม่ได้แจ้งให้ประเมิน ${uncalled} หน่วยงาน`)] : []),
      ...(open.length > 0 ? remaining : []),
    ],
  }
}

function formSix({fiscalYear}: ReportTable, merged: Merged, {opinion, risksSeen, observations}: ReviewTable): Leaf {
  const {province} = merged
  const parts: [string, string | null][] = [
    ['ความเสี่ยง', risksSeen],
    ['การควบคุมภายในและหรือการปรับปรุงการควบคุมภายใน', observations],
  ]
  const observed = parts
    .filter(([, text]) => text !== null)
    .flatMap(([title, text], at) => [heading(`${at + 1}. ${title}`), ...lines(text)])
  const verdict = opinion === 'inadequate' ? notAdequate : adequate
  const opening = `${opinion === 'inadequate' ? 'โดย' : 'อย่างไรก็ดี '}มีข้อตรวจพบและหรือข้อสังเกตเกี่ยวกับความเสี่ยง การควบคุมภายในและหรือการปรับปรุงการควบคุมภายใน สรุปได้ดังนี้`
  return {
    form: 'แบบ ปค.6',
    head: ['รายงานการสอบทานการประเมินผลการควบคุมภายในของผู้ตรวจสอบภายใน'],
    to: governorOf(merged),
    blocks: [
      text(
        `ผู้ตรวจสอบภายในของ${province} ได้สอบทานการประเมินผลการควบคุมภายในของหน่วยงาน สำหรับปีสิ้นสุดวันที่ ${yearEnd(fiscalYear)} ด้วยวิธีการสอบทานตาม${standard} ${assurance}`,
      ),
      text(`จากผลการสอบทานดังกล่าว ผู้ตรวจสอบภายในเห็นว่าการควบคุมภายในของ${province}${verdict}`),
      ...(observed.length > 0 ? [text(opening), ...observed] : []),
    ],
  }
}

const signedByGovernor = {
  1: formOne,
  4: (report: ReportTable, {province}: Merged) => formFour(province, report),
  5: ({fiscalYear}: ReportTable, {province, rows}: Merged) => formFive(province, fiscalYear, rows),
}

const titleOf = (form: number, {fiscalYear}: ReportTable, {province}: Merged) =>
  `ปค.${form} ปีงบประมาณ ${fiscalYear} ${province}`

const sheet = (form: 1 | 4 | 5): DocumentTemplate => ({
  name: `control-form-${form}`,
  view: sheetView,
  async draw(deps, db, id) {
    const report = await reportById(db, id)
    const merged = report && mergedOf(report)
    if (!report || !merged) return null
    const signing = {
      signature: report.signature,
      on: report.signedOn,
      post: governorOf(merged),
      name: await holderName(deps, db, 'governor', report.unitId, report.signedOn ?? undefined),
      isUp: report.state === 'proposed',
    }
    const leaf = merged.onPaper
      ? {form: `แบบ ปค.${form}`, head: [titleOf(form, report, merged)], blocks: [text(seeScan)]}
      : signedByGovernor[form](report, merged, await reviewOf(db, id))
    return sheetOf(titleOf(form, report, merged), reportPath(id), [leaf], signing)
  },
  unkept: unarchivedIn(`control-form-${form}`, 'controlReport', 'signedOn'),
})

const reviewSheet: DocumentTemplate = {
  name: 'control-form-6',
  view: sheetView,
  async draw(_deps, db, id) {
    const report = await reportById(db, id)
    const review = await reviewOf(db, id)
    const merged = report && mergedOf(report)
    if (!report || !merged || !review) return null
    const signing = {signature: review.signature, on: review.signedOn, post: chiefAuditor}
    return sheetOf(titleOf(6, report, merged), reportPath(id), [formSix(report, merged, review)], signing)
  },
  unkept: unarchivedIn('control-form-6', 'controlReview', 'signedOn', {}, 'reportId'),
}

/** The templates of the province's forms, by form number. Each is archived under the report's ID. */
export const reportSheets = {1: sheet(1), 4: sheet(4), 5: sheet(5), 6: reviewSheet}

const within = ({form, head, to, blocks}: Leaf): DocumentBlock[] => [
  heading(`${form} ${head[to === undefined ? 1 : 0]}`),
  ...(to ? [text(`เรียน ${to}`)] : []),
  ...blocks,
]

const shippedRequest = `
  ฝ่ายเลขานุการได้รวมผลการประเมินการควบคุมภายในของ {จำนวนหน่วยงานที่ส่ง} หน่วยงาน จากที่แจ้งให้ประเมิน {จำนวนหน่วยงานที่แจ้ง} หน่วยงาน และผู้ตรวจสอบภายในได้สอบทานแล้วเมื่อวันที่ {วันที่สอบทาน} {ความเห็นต่างของผู้ตรวจสอบภายใน} ดังนี้
  {แบบรายงาน}
  จึงเรียนมาเพื่อโปรดพิจารณาลงนามในแบบ ปค.1 ปค.4 และ ปค.5`

export const certificateApproval: ApprovalKind = {
  label: 'control.report',
  subject: reportSubject,
  routes: routesTo('signature'),
  href: reportPath,
  async earliestDay(db, id) {
    const report = await reportById(db, id)
    const reviewedOn = (await reviewOf(db, id))?.signedOn ?? ''
    return report && [fiscalYearEnd(report.fiscalYear), reviewedOn].sort().at(-1)
  },
  doubt: async (db, _, t) => (await uncheckedFormNotes(db, t, true))[0]?.text,
  async requireAuthor(_, db, {ability}, id) {
    const {unitId, state} = await reports.require(db, ability, id, 'edit')
    const record = {subject: reportSubject, subjectId: id, unitId}
    return {record, href: `${reportPath(id)}/proposal`, stage: state === 'reviewed' ? 'draft' : 'frozen'}
  },
  async draw(db, id) {
    const report = await reportById(db, id)
    const review = await reviewOf(db, id)
    const merged = report && mergedOf(report)
    if (!report || !merged) return null
    const {sent, missing, province} = merged
    const title = `รายงานการประเมินผลการควบคุมภายใน ประจำปีงบประมาณ พ.ศ. ${report.fiscalYear}${merged.amends ? ' (ฉบับแก้ไข)' : ''}`
    const about = {unitId: report.unitId, unitName: province, title, amount: null}
    if (merged.onPaper) return {...about, document: {opening: seeScan, blocks: [], closing: ''}}
    if (review?.state !== 'signed' || !review.signedOn) return null
    const leaves = [formOne(report, merged, review), formSix(report, merged, review)]
    const annexes = [signedByGovernor[4](report, merged), signedByGovernor[5](report, merged)]
    return {
      ...about,
      ...shippedBody({
        kind: matters.certificate,
        unitId: report.unitId,
        shipped: shippedRequest,
        required: {
          แบบรายงาน: [...leaves, ...annexes].flatMap(within),
          // The auditors signed this opinion, so the proposer cannot remove it.
          ความเห็นต่างของผู้ตรวจสอบภายใน: isDisputed(merged, review) ? contradicted : '',
        },
        optional: {
          จำนวนหน่วยงานที่ส่ง: String(sent),
          จำนวนหน่วยงานที่แจ้ง: String(sent + missing.length),
          วันที่สอบทาน: longDay(review.signedOn),
        },
      }),
    }
  },
  async ended(tx, id, {state, on, signature = []}, deps) {
    const report = await reports.locked(tx, id, null)
    if (state !== 'approved') return reports.change(tx, report, {state: 'reviewed'}, 'came-back')
    await reports.change(tx, report, {state: 'signed', signedOn: on, signature: JSON.stringify(signature)}, 'signed')
    for (const form of [1, 4, 5] as const) await archiveIssued(tx, deps, reportSheets[form], id, {on})
  },
  async reopen(tx, id) {
    const report = await reports.locked(tx, id, null)
    const isFromPaper = (await paperEntriesOf(tx.db, {subject: reportSubject, id})).length > 0
    const isBeingAmended = report.signedOn === null && mergedOf(report)?.amends
    const [latest] = await decisionsOf(tx.db, reportSubject, id)
    const isOfDroppedAmendment = report.signedOn !== null && latest?.state !== 'approved'
    if (
      isFromPaper ||
      isOfDroppedAmendment ||
      isBeingAmended ||
      (report.state !== 'reviewed' && report.state !== 'signed')
    )
      throw conflict('decision.problem.tookEffect')
    await reports.change(tx, report, {state: 'proposed', signedOn: null, signature: null}, 'proposed')
  },
}
