// The printed forms of an agency's assessment (ปค.4 and ปค.5), which are archived each time its head submits them.
import {officeNames, postOf} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {assessmentPath} from '../control.ts'
import {formFive, formFour, sheetOf, sheetView} from '../sheet.ts'
import {assessmentById, rowsOf} from './assessment.store.ts'

export const assessmentSheet: DocumentTemplate = {
  name: 'control-assessment',
  view: sheetView,
  async draw(deps, db, id) {
    const it = await assessmentById(db, id)
    if (!it) return null
    const {agency, fiscalYear, signature, submittedOn: on} = it
    const post = postOf('unit-head', await officeNames(deps, db, it.unitId, on))
    const leaves = [formFour(agency, it), formFive(agency, fiscalYear, await rowsOf(db, id))]
    const title = `ปค.4 และ ปค.5 ปีงบประมาณ ${fiscalYear} ${agency}`
    const sheet = sheetOf(title, assessmentPath(id), leaves, {signature, on, post})
    return {...sheet, named: [{kind: 'Unit', id: it.unitId, name: agency}]}
  },
  unkept: unarchivedIn('control-assessment', 'controlAssessment', 'submittedOn'),
}
