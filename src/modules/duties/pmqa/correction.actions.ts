// Puts right the approval of a self-assessment, its submission and the assessor's result.
import {can, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {approvalPower, correctEarlierApproval} from '#services/approvals'
import type {PaperAct} from '#services/from-paper'
import type {Day} from '#thai'
import {duties, dutyById} from '../duty.store.ts'
import {dutySubject} from '../duty.ts'
import {whileOpen} from '../item/item.actions.ts'
import {assertBetween, begun} from './assessment.actions.ts'
import {assessments, standingNow} from './pmqa.store.ts'
import {pmqaMatter} from './pmqa.ts'

async function lockAssessment(tx: Tx, dutyId: string) {
  const {assessment} = await standingNow(tx.db, whileOpen(await duties.locked(tx, dutyId, null)))
  if (!assessment) throw notFound()
  return assessment
}

/** A paper that was returned is simply reviewed again, since its scores are open to change. */
export async function reopenApproval(tx: Tx, dutyId: string): Promise<void> {
  const row = await lockAssessment(tx, dutyId)
  if (row.state !== 'approved') throw conflict('decision.problem.tookEffect')
  await assessments.change(tx, row, {state: 'reviewed', approvedOn: null}, 'pmqa-corrected')
}

/** It is withdrawn by amending the assessment. */
export const pmqaApproved: PaperAct = {
  label: 'pmqa.stage.approved',
  subject: dutySubject,
  power: approvalPower(pmqaMatter),
  mayKeep: async (db, ability, {subjectId}) => can(ability, 'edit', dutySubject, await dutyById(db, subjectId)),
  async correct(tx, entry, facts, deps) {
    const row = await lockAssessment(tx, entry.subjectId)
    if (row.submittedOn && row.submittedOn < facts.doneOn)
      throw invalidField('doneOn', 'pmqa.problem.dayLate', {day: row.submittedOn})
    await assessments.change(tx, row, {approvedOn: facts.doneOn}, 'pmqa-corrected')
    await correctEarlierApproval(tx, deps, entry, facts)
  },
}

type Days = {submittedOn: Day | null; assessedOn: Day | null; reason: string}

/** A day that is null takes its step back. */
export async function correctDays(tx: Tx, dutyId: string, version: number, {submittedOn, assessedOn, reason}: Days) {
  const {row} = await begun(tx, dutyId, 'correction', version)
  if (submittedOn) assertBetween(tx, 'submittedOn', submittedOn, row.approvedOn)
  else if (assessedOn) throw invalidField('submittedOn', 'form.required')
  if (assessedOn) assertBetween(tx, 'assessedOn', assessedOn, submittedOn)
  const unassessed = {state: submittedOn ? 'submitted' : 'approved', assessorNote: null, assessorScores: null} as const
  await assessments.change(tx, row, {submittedOn, assessedOn, ...(!assessedOn && unassessed)}, 'pmqa-corrected', {
    reason,
  })
}
