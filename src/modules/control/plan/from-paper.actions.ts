// A risk plan that the governor approved on paper before it was typed.
import {assertUnchanged, can, type Deps, type Tx} from '#core'
import {conflict} from '#lib'
import {approvalPower, correctEarlierApproval, propose, withdrawEarlierApproval} from '#services/approvals'
import {markFromPaper, type PaperAct, type PaperRecordTable} from '#services/from-paper'
import {matters, planSubject} from '../control.ts'
import {type Approval, signedAs} from '../from-paper.ts'
import {planIn, requireRisks} from './plan.actions.ts'
import {planById, plans} from './plan.store.ts'
import {unapproved} from './plan.ts'

/** Only its first approval: a revision is made here, and goes up from here. @throws Refusal conflict */
export async function recordApprovedPlan(tx: Tx, deps: Deps, id: string, input: Approval, version: number) {
  const plan = await planIn(tx, id, 'draft')
  assertUnchanged(plan, version)
  if (plan.approvedOn !== null) throw conflict('control.problem.approvedBefore')
  await requireRisks(tx.db, id)
  await markFromPaper(tx, deps, 'risk-plan-approved', {subjectId: id, unitId: plan.unitId}, input)
  await plans.change(tx, plan, {state: 'proposed'}, 'proposed')
  await propose(tx, deps, {matter: matters.plan, subjectId: id, route: null, note: null, earlier: input})
}

/** @throws Refusal conflict: it was revised or reported on since */
async function stillAsApproved(tx: Tx, {subjectId, doneOn}: PaperRecordTable) {
  const plan = await plans.locked(tx, subjectId, null)
  if (plan.state !== 'approved' || plan.signedOn !== doneOn) throw conflict('control.problem.superseded')
  return plan
}

export const planApproved: PaperAct = {
  label: 'control.act.plan',
  subject: planSubject,
  power: approvalPower(matters.plan),
  async mayKeep(db, ability, {subjectId}) {
    const plan = await planById(db, subjectId)
    return plan !== undefined && can(ability, 'edit', planSubject, plan)
  },
  async correct(tx, entry, facts, deps) {
    const plan = await stillAsApproved(tx, entry)
    await plans.change(tx, plan, {...signedAs(plan, facts), approvedOn: facts.doneOn})
    await correctEarlierApproval(tx, deps, entry, facts)
  },
  async withdraw(tx, entry, reason) {
    const plan = await stillAsApproved(tx, entry)
    await withdrawEarlierApproval(tx, entry, reason)
    await plans.change(tx, plan, {...unapproved, state: 'draft'}, 'changed', {reason})
  },
}
