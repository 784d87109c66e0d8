import {type Action, assertUnchanged, type Deps, differs, type Work} from '#core'
import {conflict, notFound} from '#lib'
import {officeNames, signatureLines} from '#services/approvals'
import {keepIssued} from '#services/documents'
import {standsForHead} from '../abilities.ts'
import {eachComponent, mostRows} from '../control.ts'
import {collectAnew} from '../report/report.actions.ts'
import {reports} from '../report/report.store.ts'
import {isOpen} from '../report/report.ts'
import type {AssessmentTable, Components} from '../tables.ts'
import {assessmentSheet} from './assessment.paper.ts'
import {assessments, controlRows, findingsOffered, rowsOf, wholeOf} from './assessment.store.ts'
import {gapsOf, type RowInput, uncopied} from './assessment.ts'

/** The report is locked first, as in all that is done to it. @throws Refusal conflict: it has gone to the governor */
async function held(work: Work, id: string, action: Action<'ControlAssessment'>) {
  const seen = await assessments.one(work.db, work.ability, id)
  if (!seen) throw notFound()
  const report = await reports.locked(work, seen.reportId, null)
  const assessment = await assessments.held(work, id, action, null)
  if (!isOpen(report)) throw conflict('control.problem.goneUp')
  return {report, assessment}
}

async function draftOf(work: Work, id: string): Promise<AssessmentTable> {
  const {assessment} = await held(work, id, 'write')
  if (assessment.state === 'submitted') throw conflict('control.problem.submitted')
  return assessment
}

/** A change of its rows is a new version too, so that a head sends only what he saw. */
async function forRows(work: Work, id: string): Promise<AssessmentTable> {
  const assessment = await draftOf(work, id)
  await assessments.update(work, assessment, {})
  return assessment
}

export async function writeComponents(work: Work, id: string, given: Components, version: number): Promise<void> {
  const assessment = await draftOf(work, id)
  assertUnchanged(assessment, version)
  await assessments.change(work, assessment, given, 'written')
}

export async function addRow(work: Work, id: string, given: RowInput, findingId: string | null = null) {
  const assessment = await forRows(work, id)
  if ((await rowsOf(work.db, id)).length >= mostRows) throw conflict('control.problem.tooMany')
  if (findingId && !(await findingsOffered(work.db, work.ability, assessment)).some((it) => it.id === findingId))
    throw conflict('control.problem.findingGone')
  return controlRows.add(work, {...given, assessmentId: id, unitId: assessment.unitId, findingId}, 'row-added')
}

export async function changeRow(work: Work, id: string, rowId: string, given: RowInput, version: number) {
  await forRows(work, id)
  await controlRows.change(
    work,
    await controlRows.locked(work, rowId, version, {assessmentId: id}),
    given,
    'row-changed',
  )
}

export async function removeRow(work: Work, id: string, rowId: string, version: number): Promise<void> {
  await forRows(work, id)
  const row = await controlRows.locked(work, rowId, version, {assessmentId: id})
  if (row.earlierImprovement !== null) throw conflict('control.problem.followUp')
  await controlRows.remove(work, row, 'row-removed')
}

/** Fills only what is empty. Every row has to be evaluated anew, and its improvement followed up. */
export async function copyEarlier(work: Work, id: string): Promise<void> {
  const assessment = await draftOf(work, id)
  const whole = await wholeOf(work.db, assessment)
  const texts = eachComponent((name) => assessment[name] ?? whole.earlier?.[name] ?? null)
  const rows = uncopied(whole).map(({id: earlierId, unitId, process, risk, control, owner, findingId, ...was}) => ({
    ...{assessmentId: id, unitId, process, risk, control, owner, findingId, earlierId},
    earlierImprovement: was.improvement,
  }))
  if (rows.length === 0 && !differs(assessment, texts)) throw conflict('control.problem.nothingToCopy')
  await assessments.change(work, assessment, texts, 'copied')
  if (rows.length > 0) await controlRows.addAll(work, rows, 'row-added')
}

export async function submitAssessment(work: Work, deps: Deps, id: string, version: number): Promise<void> {
  const {report, assessment} = await held(work, id, 'submit')
  if (assessment.state === 'submitted') throw conflict('control.problem.submitted')
  assertUnchanged(assessment, version)
  if (gapsOf(await wholeOf(work.db, assessment)).length > 0) throw conflict('control.problem.incomplete')
  const names = await officeNames(deps, work.db, assessment.unitId)
  const mandate = work.actor.mandates.find((each) => standsForHead(each) && each.agencyIds.includes(assessment.unitId))
  const signature = JSON.stringify(signatureLines(work.actor.name, 'unit-head', mandate ?? null, names))
  await assessments.change(work, assessment, {state: 'submitted', submittedOn: work.today, signature}, 'submitted')
  await keepIssued(work, deps, assessmentSheet, id, {on: work.today, reason: assessment.returnedWords})
  await collectAnew(work, report)
}

export async function returnAssessment(work: Work, id: string, returnedWords: string, version: number) {
  const {report, assessment} = await held(work, id, 'return')
  if (assessment.state !== 'submitted') throw conflict('control.problem.notSubmitted')
  assertUnchanged(assessment, version)
  const undone = {state: 'returned', submittedOn: null, signature: null, returnedWords} as const
  await assessments.change(work, assessment, undone, 'returned')
  await collectAnew(work, report)
}
