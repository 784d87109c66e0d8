import {
  assertVersionUnchanged,
  can,
  type Deps,
  insertOrRejectDuplicate,
  type Reader,
  type ReasonOnlyInput,
  type Tx,
} from '#core'
import {conflict, invalidField} from '#lib'
import {
  type ApprovalSubmissionInput,
  correctPriorPaperApproval,
  createApprovalSigningPolicyLoader,
  listRecordDecisions,
  submitForApproval,
  withdrawPriorPaperApproval,
} from '#services/approvals'
import {type DatedSignature, recordSignature, type SignatureHandler} from '#services/signatures'
import {addMonths} from '#thai'
import type {Input} from '#web'
import {controlApprovalTypes, maxControlRows, riskPlanPath, riskPlanSubject} from '../control.ts'
import type {ControlPaperApproval} from '../from-paper.ts'
import type {RiskPlanTable} from '../tables.ts'
import {findLastApproval, findYearlyRecord} from '../year.store.ts'
import {listPlannedRisks, planById, plannedRisks, riskPlans} from './plan.store.ts'
import {hasPlanYearBegun, type RiskInput, type riskResultFields, unapprovedPlanColumns} from './plan.ts'

/**
 * Creates a year's draft risk plan. With `copy`, it starts with last year's risks, with their latest scores and with
 * due dates one year later.
 */
export async function beginRiskPlan(tx: Tx, unitId: string, fiscalYear: number, copy: boolean): Promise<string> {
  const execute = () => riskPlans.add(tx, 'edit', {unitId, fiscalYear, state: 'draft'}, 'begun')
  const planId = await insertOrRejectDuplicate({execute}, () => invalidField('fiscalYear', 'control.problem.there'))
  const earlier = copy && (await findYearlyRecord(tx.db, 'riskPlan', unitId, fiscalYear - 1))
  const copies = (earlier ? await listPlannedRisks(tx.db, earlier.id) : []).map(
    ({kind, process, risk, response, measure, owner, dueOn, ...was}) => ({
      ...{planId, unitId, kind, process, risk, response, measure, owner},
      likelihood: was.likelihoodAfter ?? was.likelihood,
      impact: was.impactAfter ?? was.impact,
      dueOn: dueOn && addMonths(dueOn, 12),
    }),
  )
  if (copies.length > 0) await plannedRisks.addAll(tx, copies, 'risk-added')
  return planId
}

async function lockPlanInState(tx: Tx, id: string, state: 'draft' | 'approved'): Promise<RiskPlanTable> {
  const plan = await riskPlans.lockForUpdate(tx, id, 'edit', null)
  if (plan.state !== state) throw conflict(`control.problem.plan.${plan.state}`)
  return plan
}

/**
 * Locks a plan and increments its version before its risks change, so that no one submits risks that they have not
 * seen.
 */
async function lockForRiskChange(tx: Tx, id: string, state: 'draft' | 'approved'): Promise<RiskPlanTable> {
  const plan = await lockPlanInState(tx, id, state)
  await riskPlans.update(tx, plan, {})
  return plan
}

const lockDraftForRiskChange = (tx: Tx, id: string) => lockForRiskChange(tx, id, 'draft')

export async function addRisk(tx: Tx, planId: string, input: RiskInput): Promise<string> {
  const {unitId} = await lockDraftForRiskChange(tx, planId)
  if ((await listPlannedRisks(tx.db, planId)).length >= maxControlRows) throw conflict('control.problem.tooMany')
  return plannedRisks.add(tx, {...input, planId, unitId}, 'risk-added')
}

export const riskCorrection = plannedRisks.correction({parent: lockDraftForRiskChange, verb: 'risk-changed'})

export const riskWithdrawal = plannedRisks.withdrawal({parent: lockDraftForRiskChange, verb: 'risk-removed'})

export async function recordRiskResult(
  tx: Tx,
  planId: string,
  id: string,
  input: Input<typeof riskResultFields>,
  version: number,
): Promise<void> {
  if (!hasPlanYearBegun(await lockForRiskChange(tx, planId, 'approved'), tx.today))
    throw conflict('control.problem.yearNotBegun')
  await plannedRisks.change(tx, await plannedRisks.locked(tx, id, version, {planId}), input, 'result-written')
}

/** Reopens an approved plan as a draft. The approved version stays published until the revision is approved. */
export async function reviseRiskPlan(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const plan = await lockPlanInState(tx, id, 'approved')
  assertVersionUnchanged(plan, version)
  await riskPlans.change(tx, plan, {state: 'draft'}, 'revised', {reason})
}

/**
 * Deletes a plan that was created by mistake.
 * @throws Refusal conflict: an approval request refers to the plan
 */
export const riskPlanWithdrawal = riskPlans.withdrawal({
  action: 'edit',
  async apply(tx, plan, {reason}: ReasonOnlyInput) {
    if ((await listRecordDecisions(tx.db, riskPlanSubject, plan.id)).length > 0)
      throw conflict('control.problem.planWentUp')
    for (const risk of await listPlannedRisks(tx.db, plan.id)) await plannedRisks.remove(tx, risk, 'risk-removed')
    await riskPlans.remove(tx, plan, 'removed', {reason})
  },
})

export async function assertPlanHasRisks(db: Reader, id: string): Promise<void> {
  const remedy = {label: 'control.step.addRisk.title', href: `${riskPlanPath(id)}/risks/new`}
  if ((await listPlannedRisks(db, id)).length === 0) throw conflict('control.problem.noRisks', {remedy})
}

/**
 * Submits a draft risk plan for approval.
 * @returns the ID of the approval request
 */
export async function proposeRiskPlan(tx: Tx, deps: Deps, id: string, input: ApprovalSubmissionInput, version: number) {
  const plan = await lockPlanInState(tx, id, 'draft')
  assertVersionUnchanged(plan, version)
  await assertPlanHasRisks(tx.db, id)
  await riskPlans.change(tx, plan, {state: 'proposed'}, 'proposed')
  return submitForApproval(tx, deps, {matter: controlApprovalTypes.plan, subjectId: id, ...input})
}

async function requireResults(db: Reader, id: string): Promise<void> {
  if ((await listPlannedRisks(db, id)).some(({progress}) => progress === null))
    throw conflict('control.problem.noResults')
}

/**
 * Submits a report on the plan's results, which the office may do any number of times.
 * @returns the ID of the approval request
 */
export async function proposeRiskResults(
  tx: Tx,
  deps: Deps,
  id: string,
  input: ApprovalSubmissionInput,
  version: number,
) {
  const plan = await lockPlanInState(tx, id, 'approved')
  assertVersionUnchanged(plan, version)
  await requireResults(tx.db, id)
  await riskPlans.change(tx, plan, {state: 'reporting'}, 'results-proposed')
  return submitForApproval(tx, deps, {matter: controlApprovalTypes.results, subjectId: id, ...input})
}

/**
 * Records that the governor approved a risk plan on paper before it was entered. This is possible only for the first
 * approval, because revisions are submitted in Mukda.
 * @throws Refusal conflict
 */
export async function recordRiskPlanApprovalFromPaper(
  tx: Tx,
  deps: Deps,
  id: string,
  input: ControlPaperApproval,
  version: number,
) {
  const plan = await lockPlanInState(tx, id, 'draft')
  assertVersionUnchanged(plan, version)
  if (plan.approvedOn !== null) throw conflict('control.problem.approvedBefore')
  await assertPlanHasRisks(tx.db, id)
  const earlier = await recordSignature(tx, deps, 'risk-plan-approved', {subjectId: id, unitId: plan.unitId}, input)
  await riskPlans.change(tx, plan, {state: 'proposed'}, 'proposed')
  await submitForApproval(tx, deps, {
    matter: controlApprovalTypes.plan,
    subjectId: id,
    route: null,
    note: null,
    earlier,
  })
}

/**
 * Locks a risk plan in order to correct or withdraw a signature that was given on paper and entered later. That
 * signature must still be the plan's latest.
 * @throws Refusal conflict: the plan was revised or reported on since
 */
async function lockAsSigned(tx: Tx, {subjectId, doneOn}: DatedSignature) {
  const plan = await riskPlans.locked(tx, subjectId, null)
  if (plan.state !== 'approved' || plan.signedOn !== doneOn) throw conflict('control.problem.superseded')
  return plan
}

/**
 * Locks a risk plan whose approval was given on paper, and checks that no report on its results has been recorded
 * since. Comparing signature dates is not enough, because a report may be dated the same day as the approval.
 * @throws Refusal conflict
 */
async function lockUnreportedPlan(tx: Tx, entry: DatedSignature) {
  const plan = await lockAsSigned(tx, entry)
  if (plan.reportedOn !== null) throw conflict('control.problem.superseded')
  return plan
}

export const riskPlanApprovalOnPaperHandler: SignatureHandler = {
  label: 'control.act.plan',
  subject: riskPlanSubject,
  power: createApprovalSigningPolicyLoader(controlApprovalTypes.plan),
  async mayKeep(db, ability, {subjectId}) {
    const plan = await planById(db, subjectId)
    return plan !== undefined && can(ability, 'edit', riskPlanSubject, plan)
  },
  async correct(tx, entry, facts, deps) {
    const plan = await lockUnreportedPlan(tx, entry)
    await riskPlans.change(tx, plan, {signedOn: facts.doneOn, signatureId: entry.id, approvedOn: facts.doneOn})
    await correctPriorPaperApproval(tx, deps, entry, facts)
  },
  async withdraw(tx, entry, reason) {
    const plan = await lockUnreportedPlan(tx, entry)
    await withdrawPriorPaperApproval(tx, entry, reason)
    await riskPlans.change(tx, plan, {...unapprovedPlanColumns, state: 'draft'}, 'changed', {reason})
  },
}

/**
 * Records the first report on a plan's results, which the governor saw on paper before it was entered.
 * @throws Refusal conflict: a risk has no result, or the plan was reported on before; invalid at `doneOn`
 */
export async function recordRiskResultsFromPaper(
  tx: Tx,
  deps: Deps,
  id: string,
  input: ControlPaperApproval,
  version: number,
) {
  const plan = await lockPlanInState(tx, id, 'approved')
  assertVersionUnchanged(plan, version)
  if (plan.reportedOn !== null) throw conflict('control.problem.reportedBefore')
  await requireResults(tx.db, id)
  const earlier = await recordSignature(tx, deps, 'risk-results-reported', {subjectId: id, unitId: plan.unitId}, input)
  await riskPlans.change(tx, plan, {state: 'reporting'}, 'results-proposed')
  await submitForApproval(tx, deps, {
    matter: controlApprovalTypes.results,
    subjectId: id,
    route: null,
    note: null,
    earlier,
  })
}

export const riskResultsOnPaperHandler: SignatureHandler = {
  ...riskPlanApprovalOnPaperHandler,
  label: 'control.act.results',
  power: createApprovalSigningPolicyLoader(controlApprovalTypes.results),
  async correct(tx, entry, facts, deps) {
    const plan = await lockAsSigned(tx, entry)
    await riskPlans.change(tx, plan, {signedOn: facts.doneOn, signatureId: entry.id, reportedOn: facts.doneOn})
    await correctPriorPaperApproval(tx, deps, entry, facts)
  },
  async withdraw(tx, entry, reason) {
    const plan = await lockAsSigned(tx, entry)
    await withdrawPriorPaperApproval(tx, entry, reason)
    const approval = await findLastApproval(tx.db, controlApprovalTypes.plan, plan.id)
    await riskPlans.change(tx, plan, {...approval, reportedOn: null, figures: null}, 'changed', {reason})
  },
}
