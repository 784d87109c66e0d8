// The printed forms of an agency's assessment (ปค.4 and ปค.5), which are archived each time its head submits them.

import type {Deps, Reader} from '#core'
import {
  type DocumentTemplate,
  loadDocumentSigning,
  offerSignerLinks,
  pickDocumentSigner,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {loadSignatureLines} from '#services/signatures'
import type {Day} from '#thai'
import type {Ctx} from '#web'
import {assessmentPath} from '../control.ts'
import {
  buildControlComponentsForm,
  buildControlDocument,
  buildControlEvaluationForm,
  controlPrintViewName,
} from '../sheet.ts'
import {assessmentById, listAssessmentRows} from './assessment.store.ts'

/** Loads who may sign an agency's assessment: its head, or somebody who acts for the head. A delegate cannot submit it. */
export const loadAgencyHeadSigning = (deps: Deps, db: Reader, unitId: string, day: Day | null) =>
  loadDocumentSigning(deps, db, {
    offices: ['unit-head'],
    unitId,
    matter: controlAssessmentTemplate.name,
    day,
    isBarred: ({capacity}) => capacity === 'delegated',
  })

/** Lets the agency choose between its head and somebody who acts for the head, on the print page of a draft. */
export async function offerAgencyHeadSigners(ctx: Ctx, deps: Deps, {id, unitId}: {id: string; unitId: string}) {
  const address = {kind: controlAssessmentTemplate.name, subjectId: id}
  const signing = await loadAgencyHeadSigning(deps, deps.db, unitId, null)
  return offerSignerLinks(ctx, deps, address, signing, await pickDocumentSigner(deps.db, address, signing))
}

export const controlAssessmentTemplate: DocumentTemplate = {
  name: 'control-assessment',
  view: controlPrintViewName,
  async draw(deps, db, id) {
    const it = await assessmentById(db, id)
    if (!it) return null
    const {agency, fiscalYear, submittedOn: on} = it
    const signature = await loadSignatureLines(db, it.signatureId)
    const address = {kind: controlAssessmentTemplate.name, subjectId: id}
    const signing = await loadAgencyHeadSigning(deps, db, it.unitId, on)
    const unsigned = (await pickDocumentSigner(db, address, signing)).lines
    const leaves = [
      buildControlComponentsForm(agency, it),
      buildControlEvaluationForm(agency, fiscalYear, await listAssessmentRows(db, id)),
    ]
    const title = `ปค.4 และ ปค.5 ปีงบประมาณ ${fiscalYear} ${agency}`
    const sheet = buildControlDocument(title, assessmentPath(id), leaves, {signature, on, unsigned})
    return {...sheet, named: [{kind: 'Unit', id: it.unitId, name: agency}]}
  },
  unkept: unarchivedDocumentsQuery('control-assessment', 'controlAssessment', 'submittedOn'),
}
