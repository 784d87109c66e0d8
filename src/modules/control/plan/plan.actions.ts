import {assertUnchanged, can, type Deps, insertOrRefuse, type Reader, type Reasoned, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {
  approvalPower,
  correctEarlierApproval,
  decisionsOf,
  propose,
  type Routing,
  withdrawEarlierApproval,
} from '#services/approvals'
import {markFromPaper, type PaperAct, type PaperRecordTable} from '#services/from-paper'
import {addMonths, type Day, fiscalYearStart} from '#thai'
import type {Input} from '#web'
import {matters, mostRows, planPath, planSubject} from '../control.ts'
import {type Approval, signedAs} from '../from-paper.ts'
import type {PlanTable} from '../tables.ts'
import {ofYear} from '../year.store.ts'
import {lastApprovalOf, planById, plans, risks, risksOf} from './plan.store.ts'
import {hasBegun, type RiskInput, type resultFields, unapproved} from './plan.ts'

/**
 * Creates a year's draft risk plan. With `copy`, it starts with last year's risks, with their latest scores and with
 * due dates one year later.
 */
export async function beginPlan(tx: Tx, unitId: string, fiscalYear: number, copy: boolean): Promise<string> {
  const execute = () => plans.add(tx, 'edit', {unitId, fiscalYear, state: 'draft'}, 'begun')
  const planId = await insertOrRefuse({execute}, () => invalidField('fiscalYear', 'control.problem.there'))
  const earlier = copy && (await ofYear(tx.db, 'riskPlan', unitId, fiscalYear - 1))
  const copies = (earlier ? await risksOf(tx.db, earlier.id) : []).map(
    ({kind, process, risk, response, measure, owner, dueOn, ...was}) => ({
      ...{planId, unitId, kind, process, risk, response, measure, owner},
      likelihood: was.likelihoodAfter ?? was.likelihood,
      impact: was.impactAfter ?? was.impact,
      dueOn: dueOn && addMonths(dueOn, 12),
    }),
  )
  if (copies.length > 0) await risks.addAll(tx, copies, 'risk-added')
  return planId
}

async function planIn(tx: Tx, id: string, state: 'draft' | 'approved'): Promise<PlanTable> {
  const plan = await plans.lockForUpdate(tx, id, 'edit', null)
  if (plan.state !== state) throw conflict(`control.problem.plan.${plan.state}`)
  return plan
}

/**
 * Locks a plan and increments its version before its risks change, so that no one submits risks that they have not
 * seen.
 */
async function forRisks(tx: Tx, id: string, state: 'draft' | 'approved'): Promise<PlanTable> {
  const plan = await planIn(tx, id, state)
  await plans.update(tx, plan, {})
  return plan
}

const draftForRisks = (tx: Tx, id: string) => forRisks(tx, id, 'draft')

export async function addRisk(tx: Tx, planId: string, input: RiskInput): Promise<string> {
  const {unitId} = await draftForRisks(tx, planId)
  if ((await risksOf(tx.db, planId)).length >= mostRows) throw conflict('control.problem.tooMany')
  return risks.add(tx, {...input, planId, unitId}, 'risk-added')
}

export const riskCorrection = risks.correction({parent: draftForRisks, verb: 'risk-changed'})

export const riskWithdrawal = risks.withdrawal({parent: draftForRisks, verb: 'risk-removed'})

export async function writeResult(
  tx: Tx,
  planId: string,
  id: string,
  input: Input<typeof resultFields>,
  version: number,
): Promise<void> {
  if (!hasBegun(await forRisks(tx, planId, 'approved'), tx.today)) throw conflict('control.problem.yearNotBegun')
  await risks.change(tx, await risks.locked(tx, id, version, {planId}), input, 'result-written')
}

/** Reopens an approved plan as a draft. The approved version stays published until the revision is approved. */
export async function revisePlan(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const plan = await planIn(tx, id, 'approved')
  assertUnchanged(plan, version)
  await plans.change(tx, plan, {state: 'draft'}, 'revised', {reason})
}

/**
 * Deletes a plan that was created by mistake.
 * @throws Refusal conflict: an approval request refers to the plan
 */
export const planWithdrawal = plans.withdrawal({
  action: 'edit',
  async apply(tx, plan, {reason}: Reasoned) {
    if ((await decisionsOf(tx.db, planSubject, plan.id)).length > 0) throw conflict('control.problem.planWentUp')
    for (const risk of await risksOf(tx.db, plan.id)) await risks.remove(tx, risk, 'risk-removed')
    await plans.remove(tx, plan, 'removed', {reason})
  },
})

export async function requireRisks(db: Reader, id: string): Promise<void> {
  const remedy = {label: 'control.step.addRisk.title', href: `${planPath(id)}/risks/new`}
  if ((await risksOf(db, id)).length === 0) throw conflict('control.problem.noRisks', {remedy})
}

/**
 * Submits a draft risk plan for approval.
 * @returns the ID of the approval request
 */
export async function proposePlan(tx: Tx, deps: Deps, id: string, input: Routing, version: number) {
  const plan = await planIn(tx, id, 'draft')
  assertUnchanged(plan, version)
  await requireRisks(tx.db, id)
  await plans.change(tx, plan, {state: 'proposed'}, 'proposed')
  return propose(tx, deps, {matter: matters.plan, subjectId: id, ...input})
}

async function requireResults(db: Reader, id: string): Promise<void> {
  if ((await risksOf(db, id)).some(({progress}) => progress === null)) throw conflict('control.problem.noResults')
}

/**
 * Submits a report on the plan's results, which the office may do any number of times.
 * @returns the ID of the approval request
 */
export async function proposeResults(tx: Tx, deps: Deps, id: string, input: Routing, version: number) {
  const plan = await planIn(tx, id, 'approved')
  assertUnchanged(plan, version)
  await requireResults(tx.db, id)
  await plans.change(tx, plan, {state: 'reporting'}, 'results-proposed')
  return propose(tx, deps, {matter: matters.results, subjectId: id, ...input})
}


/**
 * Records that the governor approved a risk plan on paper before it was entered. This is possible only for the first
 * approval, because revisions are submitted in Mukda.
 * @throws Refusal conflict
 */
export async function recordApprovedPlan(tx: Tx, deps: Deps, id: string, input: Approval, version: number) {
  const plan = await planIn(tx, id, 'draft')
  assertUnchanged(plan, version)
  if (plan.approvedOn !== null) throw conflict('control.problem.approvedBefore')
  await requireRisks(tx.db, id)
  await markFromPaper(tx, deps, 'risk-plan-approved', {subjectId: id, unitId: plan.unitId}, input)
  await plans.change(tx, plan, {state: 'proposed'}, 'proposed')
  await propose(tx, deps, {matter: matters.plan, subjectId: id, route: null, note: null, earlier: input})
}

/**
 * Locks the plan of a paper record, and checks that the record is still its latest signature.
 * @throws Refusal conflict: the plan was revised or reported on since
 */
async function lockAsSigned(tx: Tx, {subjectId, doneOn}: PaperRecordTable) {
  const plan = await plans.locked(tx, subjectId, null)
  if (plan.state !== 'approved' || plan.signedOn !== doneOn) throw conflict('control.problem.superseded')
  return plan
}

/**
 * Locks a plan that was approved on paper, and also checks that it has no report, because a paper report may have the
 * same date as the approval.
 * @throws Refusal conflict
 */
async function stillAsApproved(tx: Tx, entry: PaperRecordTable) {
  const plan = await lockAsSigned(tx, entry)
  if (plan.reportedOn !== null) throw conflict('control.problem.superseded')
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


function assertReportable({approvedOn, fiscalYear}: PlanTable, doneOn: Day): void {
  const startsOn = fiscalYearStart(fiscalYear)
  const day = approvedOn !== null && approvedOn > startsOn ? approvedOn : startsOn
  if (doneOn < day) throw invalidField('doneOn', 'control.problem.reportTooEarly', {day})
}

/**
 * Records the first report on a plan's results, which the governor saw on paper before it was entered.
 * @throws Refusal conflict: a risk has no result, or the plan was reported on before; invalid at `doneOn`
 */
export async function recordReportedResults(tx: Tx, deps: Deps, id: string, input: Approval, version: number) {
  const plan = await planIn(tx, id, 'approved')
  assertUnchanged(plan, version)
  if (plan.reportedOn !== null) throw conflict('control.problem.reportedBefore')
  await requireResults(tx.db, id)
  assertReportable(plan, input.doneOn)
  await markFromPaper(tx, deps, 'risk-results-reported', {subjectId: id, unitId: plan.unitId}, input)
  await plans.change(tx, plan, {state: 'reporting'}, 'results-proposed')
  await propose(tx, deps, {matter: matters.results, subjectId: id, route: null, note: null, earlier: input})
}

export const resultsReported: PaperAct = {
  ...planApproved,
  label: 'control.act.results',
  power: approvalPower(matters.results),
  async correct(tx, entry, facts, deps) {
    const plan = await lockAsSigned(tx, entry)
    assertReportable(plan, facts.doneOn)
    await plans.change(tx, plan, {...signedAs(plan, facts), reportedOn: facts.doneOn})
    await correctEarlierApproval(tx, deps, entry, facts)
  },
  async withdraw(tx, entry, reason) {
    const plan = await lockAsSigned(tx, entry)
    await withdrawEarlierApproval(tx, entry, reason)
    const approval = await lastApprovalOf(tx.db, plan.id)
    await plans.change(tx, plan, {...approval, reportedOn: null, figures: null}, 'changed', {reason})
  },
}
