// The content of an assessment's report, and the letter that sends the report to the Comptroller General's Department.

import type {Reader} from '#core'
import type {Message} from '#lib'
import {holderName, letterheadOf, memo, officeNames, postOf} from '#services/approvals'
import {type DocumentTemplate, readDocumentBody, shippedBody, unarchivedIn} from '#services/documents'
import {assessmentById, assessments} from './assessment.store.ts'
import {assessmentPath, assessmentSubject, isCompleted} from './assessment.ts'
import {
  assessmentBody,
  assessmentTitle,
  assessorText,
  countUnplannedRows,
  removeUnstatedVerdict,
} from './assessment-document.ts'
import {letterKind, readReference} from './previous-letter.ts'
import {reportedOf} from './read-report.ts'
import type {QualityAssessmentTable} from './tables.ts'

/**
 * The addressee: the head of the Comptroller General's Department (กรมบัญชีกลาง), which issues the form for external
 * assessments and keeps their results.
 */
const department = 'อธิบดีกรมบัญชีกลาง'

const shipped = `
  ด้วย{หน่วยตรวจสอบ}ได้จัดให้มีการประเมินคุณภาพงานตรวจสอบภายใน ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} ({วิธีประเมิน}) แล้วเสร็จ จังหวัดขอรายงานผลการประเมิน ดังนี้
  {ผลการประเมิน}
  จึงเรียนมาเพื่อโปรดทราบ`

/** The letter that sends the results to the Department after the governor has seen them. */
export const assessmentLetter: DocumentTemplate = {
  name: letterKind,
  view: 'quality/assessment/letter',
  async draw(deps, db, id) {
    const row = await assessmentById(db, id)
    const content = row?.state === 'reported' ? await contentNow(db, row) : null
    if (!row || !content) return null
    const names = await officeNames(deps, db, row.unitId)
    const unitName = await letterheadOf(deps, db, row.unitId)
    // Removes the closing sentence, which addresses the governor and not the Department. In a reworded report, that
    // sentence need not be the last block.
    const results = content.document.blocks.filter((block) => block.kind !== 'text' || !block.text.startsWith('จึงเรียน'))
    const wasSentByEarlierVersion = row.sentOn !== null && row.conclusion !== null
    const {document, wording} = shippedBody({
      kind: letterKind,
      unitId: row.unitId,
      shipped,
      required: {ผลการประเมิน: wasSentByEarlierVersion ? results : removeUnstatedVerdict(results, row)},
      optional: {หน่วยตรวจสอบ: names.unit, ปีงบประมาณ: String(row.fiscalYear), วิธีประเมิน: assessorText(row)},
    })
    const day = row.sentOn ?? deps.clock.today()
    const sheet = memo({...content, document, day, to: department, from: names.office, letter: row.sentLetter})
    const signerName = await holderName(deps, db, 'governor', row.unitId, day)
    const model = {
      ...sheet,
      date: row.sentOn && sheet.date,
      refers: await readReference(db, row, names.office),
      signerName,
      signer: postOf('governor', names),
      responsibleUnit: names.unit,
      back: assessmentPath(id),
    }
    return {model, wording, named: [{kind: 'Unit', id: row.unitId, name: unitName}]}
  },
  async requireAuthor(_, db, {ability}, id) {
    const {unitId, sentOn} = await assessments.require(db, ability, id, 'edit')
    const record = {subject: assessmentSubject, subjectId: id, unitId}
    return {record, href: `${assessmentPath(id)}/letter`, stage: sentOn === null ? 'draft' : 'frozen'}
  },
  unkept: unarchivedIn(letterKind, 'qualityAssessment', 'sentOn'),
}

/**
 * Returns the report as it was submitted, or else as it would be submitted today. Returns null until the assessment is
 * completed.
 */
export async function contentNow(db: Reader, row: QualityAssessmentTable | undefined) {
  if (!row || !isCompleted(row)) return null
  const proposed = row.document ? readDocumentBody(row.document) : null
  const body = proposed ? {document: proposed} : assessmentBody(await reportedOf(db, row))
  return {unitId: row.unitId, title: assessmentTitle(row), ...body}
}

/**
 * Returns a warning for the signer if the printed improvement plan has rows without an owner or a due date. Changes
 * made after submission do not affect the printed plan.
 */
export async function readPlanWarnings(db: Reader, id: string): Promise<Message[]> {
  const content = await contentNow(db, await assessmentById(db, id))
  const count = content ? countUnplannedRows(content.document) : 0
  return count === 0 ? [] : [{key: 'assessment.report.unplanned', values: {count}}]
}
