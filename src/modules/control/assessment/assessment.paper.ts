// The printed forms of an agency's assessment (ปค.4 and ปค.5), which are archived each time its head submits them.
import {formatOfficePosition, loadOfficeNames} from '#services/approvals'
import {type DocumentTemplate, unarchivedDocumentsQuery} from '#services/documents'
import {assessmentPath} from '../control.ts'
import {
  buildControlComponentsForm,
  buildControlDocument,
  buildControlEvaluationForm,
  controlPrintViewName,
} from '../sheet.ts'
import {assessmentById, listAssessmentRows} from './assessment.store.ts'

export const controlAssessmentTemplate: DocumentTemplate = {
  name: 'control-assessment',
  view: controlPrintViewName,
  async draw(deps, db, id) {
    const it = await assessmentById(db, id)
    if (!it) return null
    const {agency, fiscalYear, signature, submittedOn: on} = it
    const post = formatOfficePosition('unit-head', await loadOfficeNames(deps, db, it.unitId, on))
    const leaves = [
      buildControlComponentsForm(agency, it),
      buildControlEvaluationForm(agency, fiscalYear, await listAssessmentRows(db, id)),
    ]
    const title = `ปค.4 และ ปค.5 ปีงบประมาณ ${fiscalYear} ${agency}`
    const sheet = buildControlDocument(title, assessmentPath(id), leaves, {signature, on, post})
    return {...sheet, named: [{kind: 'Unit', id: it.unitId, name: agency}]}
  },
  unkept: unarchivedDocumentsQuery('control-assessment', 'controlAssessment', 'submittedOn'),
}
