// The content of an assessment's report, and the letter that sends it to the Department.
import type {Reader} from '#core'
import {type DocumentBody, holderName, letterheadOf, memo, officeNames, postOf} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {assessmentById} from './assessment.store.ts'
import {assessmentPath, isCompleted} from './assessment.ts'
import {assessmentDocument, assessmentTitle} from './assessment-document.ts'
import {reportedOf} from './read-report.ts'
import type {QualityAssessmentTable} from './tables.ts'

/** กรมบัญชีกลาง, which issues the form of external assessments and keeps their results. */
const department = 'อธิบดีกรมบัญชีกลาง'

/** The letter that sends the results to the Department after the governor has seen them. */
export const assessmentLetter: DocumentTemplate = {
  name: 'quality-assessment-letter',
  view: 'audit/letter',
  async draw(deps, db, id) {
    const row = await assessmentById(db, id)
    const content = row?.state === 'reported' ? await contentNow(db, row) : null
    if (!row || !content) return null
    const names = await officeNames(deps, db, row.unitId)
    const from = await letterheadOf(deps, db, row.unitId)
    const document = {...content.document, closing: 'จึงเรียนมาเพื่อโปรดทราบ'}
    const day = row.sentOn ?? deps.clock.today()
    const sheet = memo({...content, document, day, to: department, from, letter: row.sentLetter})
    const signerName = await holderName(deps, db, 'governor', row.unitId, day)
    const model = {
      ...sheet,
      date: row.sentOn && sheet.date,
      signerName,
      signer: postOf('governor', names),
      back: assessmentPath(id),
    }
    return {model, named: [{kind: 'Unit', id: row.unitId, name: from}]}
  },
  unkept: unarchivedIn('quality-assessment-letter', 'qualityAssessment', 'sentOn'),
}

/** The report as it was proposed, or else as it would be proposed today; null until it is completed. */
export async function contentNow(db: Reader, row: QualityAssessmentTable | undefined) {
  if (!row || !isCompleted(row)) return null
  const proposed = row.document ? (JSON.parse(row.document) as DocumentBody) : null
  const document = proposed ?? assessmentDocument(await reportedOf(db, row))
  return {unitId: row.unitId, title: assessmentTitle(row), document}
}
