// An agency's ปค.4 and ปค.5 that came by letter. The scan is the report, so the secretary types only what he will merge.
import {assertUnchanged, can, type Deps, type Tx} from '#core'
import {conflict} from '#lib'
import {headPower, officeNames, signatureLines} from '#services/approvals'
import {archiveIssued} from '#services/documents'
import {markFromPaper, type Paper, type PaperAct, type PaperFacts} from '#services/from-paper'
import {assessmentSubject} from '../control.ts'
import {collectAnew} from '../report/report.actions.ts'
import {reportById} from '../report/report.store.ts'
import type {AssessmentTable} from '../tables.ts'
import {lockForUpdate} from './assessment.actions.ts'
import {assessmentSheet} from './assessment.paper.ts'
import {assessmentById, assessments, rowsOf} from './assessment.store.ts'

async function submitAs(tx: Tx, deps: Deps, assessment: AssessmentTable, {doneOn, signer}: PaperFacts, verb: string) {
  const names = await officeNames(deps, tx.db, assessment.unitId)
  const signature = JSON.stringify(signatureLines(signer ?? '', 'unit-head', null, names))
  await assessments.change(tx, assessment, {state: 'submitted', submittedOn: doneOn, signature}, verb)
  await archiveIssued(tx, deps, assessmentSheet, assessment.id, {on: doneOn, reason: assessment.returnedWords})
}

/** @throws Refusal conflict: it is sent already, or has rows of last year that the letter may not have */
export async function recordLetter(tx: Tx, deps: Deps, id: string, letter: Paper, version: number): Promise<void> {
  const {report, assessment} = await lockForUpdate(tx, id, 'transcribe')
  if (assessment.state === 'submitted') throw conflict('control.problem.submitted')
  assertUnchanged(assessment, version)
  if ((await rowsOf(tx.db, id)).some(({evaluation}) => evaluation === null))
    throw conflict('control.problem.copiedRows')
  await markFromPaper(tx, deps, 'control-assessment-sent', {subjectId: id, unitId: assessment.unitId}, letter)
  await submitAs(tx, deps, assessment, letter, 'submitted')
  await collectAnew(tx, report)
}

/** @throws Refusal conflict: it was returned since */
function assertStands({submittedOn}: AssessmentTable, {doneOn}: PaperFacts): void {
  if (submittedOn !== doneOn) throw conflict('control.problem.superseded')
}

export const assessmentSent: PaperAct = {
  label: 'control.act.assessment',
  subject: assessmentSubject,
  power: (typing, {unitId}) => headPower(typing, unitId ?? '', 'control-assessment-sent'),
  async mayKeep(db, ability, {subjectId}) {
    const assessment = await assessmentById(db, subjectId)
    return assessment !== undefined && can(ability, 'transcribe', assessmentSubject, assessment)
  },
  async correct(tx, entry, facts, deps) {
    const assessment = await assessments.locked(tx, entry.subjectId, null)
    assertStands(assessment, entry)
    await submitAs(tx, deps, assessment, facts, 'changed')
  },
  async withdraw(tx, entry, reason) {
    const {report, assessment} = await lockForUpdate(tx, entry.subjectId, 'transcribe')
    assertStands(assessment, entry)
    await assessments.change(tx, assessment, {state: 'draft', submittedOn: null, signature: null}, 'changed', {reason})
    await collectAnew(tx, report)
  },
  async follows(db, {subjectId}, t) {
    const assessment = await assessmentById(db, subjectId)
    const report = assessment && (await reportById(db, assessment.reportId))
    return [{label: t('control.report'), value: report ? t(`control.state.${report.state}`) : null}]
  },
}
