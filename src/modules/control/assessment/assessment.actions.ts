import {type Action, assertUnchanged, type Deps, differs, type Tx} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {officeNames, signatureLines} from '#services/approvals'
import {archiveIssued} from '#services/documents'
import {standsForHead} from '../abilities.ts'
import {eachComponent, mostRows} from '../control.ts'
import {collectAnew} from '../report/report.actions.ts'
import {reports} from '../report/report.store.ts'
import {isOpen} from '../report/report.ts'
import type {AssessmentTable, Components} from '../tables.ts'
import {assessmentSheet} from './assessment.paper.ts'
import {assessments, controlRows, findingsOffered, rowsOf, wholeOf} from './assessment.store.ts'
import {gapsOf, mayType, type RowInput, uncopied} from './assessment.ts'

/** The report is locked first, as in all that is done to it. @throws Refusal conflict: it has gone to the governor */
export async function lockForUpdate(tx: Tx, id: string, action: Action<'ControlAssessment'>) {
  const seen = orNotFound(await assessments.one(tx.db, tx.ability, id))
  const report = await reports.locked(tx, seen.reportId, null)
  const assessment = await assessments.lockForUpdate(tx, id, action, null)
  if (!isOpen(report)) throw conflict('control.problem.goneUp')
  return {report, assessment}
}

async function draftOf(tx: Tx, id: string): Promise<AssessmentTable> {
  const {assessment} = await lockForUpdate(tx, id, 'read')
  if (!mayType(tx.ability, assessment)) throw forbidden()
  if (assessment.state === 'submitted') throw conflict('control.problem.submitted')
  return assessment
}

/** A change of its rows is a new version too, so that a head sends only what he saw. */
async function forRows(tx: Tx, id: string): Promise<AssessmentTable> {
  const assessment = await draftOf(tx, id)
  await assessments.update(tx, assessment, {})
  return assessment
}

export async function writeComponents(tx: Tx, id: string, input: Components, version: number): Promise<void> {
  const assessment = await draftOf(tx, id)
  assertUnchanged(assessment, version)
  await assessments.change(tx, assessment, input, 'written')
}

export async function addRow(tx: Tx, id: string, input: RowInput, findingId: string | null = null) {
  const assessment = await forRows(tx, id)
  if ((await rowsOf(tx.db, id)).length >= mostRows) throw conflict('control.problem.tooMany')
  if (findingId && !(await findingsOffered(tx.db, tx.ability, assessment)).some((it) => it.id === findingId))
    throw conflict('control.problem.findingGone')
  return controlRows.add(tx, {...input, assessmentId: id, unitId: assessment.unitId, findingId}, 'row-added')
}

export const rowCorrection = controlRows.correction({parent: forRows, verb: 'row-changed'})

export const rowWithdrawal = controlRows.withdrawal({
  parent: forRows,
  async apply(tx, row) {
    if (row.earlierImprovement !== null) throw conflict('control.problem.followUp')
    await controlRows.remove(tx, row, 'row-removed')
  },
})

/** Fills only what is empty. Every row has to be evaluated anew, and its improvement followed up. */
export async function copyEarlier(tx: Tx, id: string): Promise<void> {
  const assessment = await draftOf(tx, id)
  const whole = await wholeOf(tx.db, assessment)
  const texts = eachComponent((name) => assessment[name] ?? whole.earlier?.[name] ?? null)
  const rows = uncopied(whole).map(({id: earlierId, unitId, process, risk, control, owner, findingId, ...was}) => ({
    ...{assessmentId: id, unitId, process, risk, control, owner, findingId, earlierId},
    earlierImprovement: was.improvement,
  }))
  if (rows.length === 0 && !differs(assessment, texts)) throw conflict('control.problem.nothingToCopy')
  await assessments.change(tx, assessment, texts, 'copied')
  if (rows.length > 0) await controlRows.addAll(tx, rows, 'row-added')
}

export async function submitAssessment(tx: Tx, deps: Deps, id: string, version: number): Promise<void> {
  const {report, assessment} = await lockForUpdate(tx, id, 'submit')
  if (assessment.state === 'submitted') throw conflict('control.problem.submitted')
  assertUnchanged(assessment, version)
  if (gapsOf(await wholeOf(tx.db, assessment)).length > 0) throw conflict('control.problem.incomplete')
  const names = await officeNames(deps, tx.db, assessment.unitId)
  const mandate = tx.actor.mandates.find((each) => standsForHead(each) && each.agencyIds.includes(assessment.unitId))
  const signature = JSON.stringify(signatureLines(tx.actor.name, 'unit-head', mandate ?? null, names))
  await assessments.change(tx, assessment, {state: 'submitted', submittedOn: tx.today, signature}, 'submitted')
  await archiveIssued(tx, deps, assessmentSheet, id, {on: tx.today, reason: assessment.returnedWords})
  await collectAnew(tx, report)
}

export async function returnAssessment(tx: Tx, id: string, returnedText: string, version: number) {
  const {report, assessment} = await lockForUpdate(tx, id, 'return')
  if (assessment.state !== 'submitted') throw conflict('control.problem.notSubmitted')
  assertUnchanged(assessment, version)
  const undone = {state: 'returned', submittedOn: null, signature: null, returnedWords: returnedText} as const
  await assessments.change(tx, assessment, undone, 'returned')
  await collectAnew(tx, report)
}
