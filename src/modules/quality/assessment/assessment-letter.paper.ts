// The content of an assessment's report, and the letter that sends the report to the Comptroller General's Department.

import type {Reader} from '#core'
import type {Message} from '#lib'
import {buildMemorandumModel, loadLetterhead} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentTemplate,
  loadDocumentSigning,
  readDocumentBody,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {assessmentById, assessments} from './assessment.store.ts'
import {assessmentPath, assessmentSubject, isAssessmentCompleted} from './assessment.ts'
import {
  assessmentTitle,
  buildAssessmentReportBody,
  countImprovementsLackingOwnerOrDate,
  formatAssessedByText,
  removeLegacyCalculatedVerdict,
} from './assessment-document.ts'
import {assessmentLetterKind, readPreviousLetterReference} from './previous-letter.ts'
import {readAssessmentReportData} from './read-report.ts'
import type {QualityAssessmentTable} from './tables.ts'

/**
 * The addressee: the head of the Comptroller General's Department (กรมบัญชีกลาง), which issues the form for external
 * assessments and keeps their results.
 */
const department = 'อธิบดีกรมบัญชีกลาง'

const defaultWording = `
  ด้วย{หน่วยตรวจสอบ}ได้จัดให้มีการประเมินคุณภาพงานตรวจสอบภายใน ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} ({วิธีประเมิน}) แล้วเสร็จ จังหวัดขอรายงานผลการประเมิน ดังนี้
  {ผลการประเมิน}
  จึงเรียนมาเพื่อโปรดทราบ`

/**
 * The letter that reports a quality assessment's results to the Comptroller General's Department, after the governor
 * has seen them.
 */
export const assessmentResultsLetterTemplate: DocumentTemplate = {
  name: assessmentLetterKind,
  view: 'quality/assessment/letter',
  async draw(deps, db, id) {
    const row = await assessmentById(db, id)
    const content = row?.state === 'reported' ? await readAssessmentReportContent(db, row) : null
    if (!row || !content) return null
    const names = await loadOfficeNames(deps, db, row.unitId)
    const unitName = await loadLetterhead(deps, db, row.unitId)
    // Removes the closing sentence, which addresses the governor and not the Department. In a reworded report, that
    // sentence need not be the last block.
    const results = content.document.blocks.filter((block) => block.kind !== 'text' || !block.text.startsWith('จึงเรียน'))
    const wasSentByEarlierVersion = row.sentOn !== null && row.conclusion !== null
    const {document, wording} = buildBodyFromStandardWording({
      kind: assessmentLetterKind,
      unitId: row.unitId,
      shipped: defaultWording,
      required: {ผลการประเมิน: wasSentByEarlierVersion ? results : removeLegacyCalculatedVerdict(results, row)},
      optional: {หน่วยตรวจสอบ: names.unit, ปีงบประมาณ: String(row.fiscalYear), วิธีประเมิน: formatAssessedByText(row)},
    })
    const day = row.sentOn ?? deps.clock.today()
    const sheet = buildMemorandumModel({
      ...content,
      document,
      day,
      to: department,
      from: names.office,
      letter: row.sentLetter,
    })
    const signing = await loadDocumentSigning(deps, db, {unitId: row.unitId, matter: 'quality-letters', day})
    const model = {
      ...sheet,
      date: row.sentOn && sheet.date,
      refers: await readPreviousLetterReference(db, row, names.office),
      ...signing.model,
      responsibleUnit: names.unit,
      back: assessmentPath(id),
    }
    return {model, wording, signing, named: [{kind: 'Unit', id: row.unitId, name: unitName}]}
  },
  async requireAuthor(_, db, {ability}, id) {
    const {unitId, sentOn} = await assessments.require(db, ability, id, 'edit')
    const record = {subject: assessmentSubject, subjectId: id, unitId}
    return {
      record,
      href: `${assessmentPath(id)}/letter`,
      signatureForm: `${assessmentPath(id)}/sending`,
      stage: sentOn === null ? 'draft' : 'frozen',
    }
  },
  unkept: unarchivedDocumentsQuery(assessmentLetterKind, 'qualityAssessment', 'sentOn'),
}

/**
 * Returns the report as it was submitted, or else as it would be submitted today. Returns null until the assessment is
 * completed.
 */
export async function readAssessmentReportContent(db: Reader, row: QualityAssessmentTable | undefined) {
  if (!row || !isAssessmentCompleted(row)) return null
  const proposed = row.document ? readDocumentBody(row.document) : null
  const body = proposed ? {document: proposed} : buildAssessmentReportBody(await readAssessmentReportData(db, row))
  return {unitId: row.unitId, title: assessmentTitle(row), ...body}
}

/**
 * Returns a warning for the signer if the printed improvement plan has rows without an owner or a due date. Changes
 * made after submission do not affect the printed plan.
 */
export async function loadImprovementPlanWarnings(db: Reader, id: string): Promise<Message[]> {
  const content = await readAssessmentReportContent(db, await assessmentById(db, id))
  const count = content ? countImprovementsLackingOwnerOrDate(content.document) : 0
  return count === 0 ? [] : [{key: 'assessment.report.unplanned', values: {count}}]
}
