import type {z} from 'zod'
import {assertUnchanged, type Deps, unlessThere, type Work} from '#core'
import {conflict, invalidField} from '#lib'
import {propose} from '#services/approvals'
import {addMonths} from '#thai'
import {matters, mostRows} from '../control.ts'
import type {PlanTable} from '../tables.ts'
import {ofYear} from '../year.store.ts'
import {plans, risks, risksOf} from './plan.store.ts'
import {hasBegun, type resultInput, type riskInput} from './plan.ts'

type RiskInput = z.output<typeof riskInput>
type Proposal = {route: string | null; note: string | null}

/** `copy`: it begins with last year's risks, as grave as they were found at last, and their days a year later. */
export async function beginPlan(work: Work, unitId: string, fiscalYear: number, copy: boolean): Promise<string> {
  const execute = () => plans.add(work, 'keep', {unitId, fiscalYear, state: 'draft'}, 'begun')
  const planId = await unlessThere({execute}, () => invalidField('fiscalYear', 'control.problem.there'))
  const earlier = copy && (await ofYear(work.db, 'riskPlan', unitId, fiscalYear - 1))
  const copies = (earlier ? await risksOf(work.db, earlier.id) : []).map(
    ({kind, process, risk, response, measure, owner, dueOn, ...was}) => ({
      ...{planId, unitId, kind, process, risk, response, measure, owner},
      likelihood: was.likelihoodAfter ?? was.likelihood,
      impact: was.impactAfter ?? was.impact,
      dueOn: dueOn && addMonths(dueOn, 12),
    }),
  )
  if (copies.length > 0) await risks.addAll(work, copies, 'risk-added')
  return planId
}

async function planIn(work: Work, id: string, state: 'draft' | 'approved'): Promise<PlanTable> {
  const plan = await plans.held(work, id, 'keep', null)
  if (plan.state !== state) throw conflict(`control.problem.plan.${plan.state}`)
  return plan
}

/** A change of its risks is a new version too, so that only what was seen goes up. */
async function forRisks(work: Work, id: string, state: 'draft' | 'approved'): Promise<PlanTable> {
  const plan = await planIn(work, id, state)
  await plans.update(work, plan, {})
  return plan
}

export async function addRisk(work: Work, planId: string, given: RiskInput): Promise<string> {
  const {unitId} = await forRisks(work, planId, 'draft')
  if ((await risksOf(work.db, planId)).length >= mostRows) throw conflict('control.problem.tooMany')
  return risks.add(work, {...given, planId, unitId}, 'risk-added')
}

export async function changeRisk(work: Work, planId: string, id: string, given: RiskInput, version: number) {
  await forRisks(work, planId, 'draft')
  await risks.change(work, await risks.locked(work, id, version, {planId}), given, 'risk-changed')
}

export async function removeRisk(work: Work, planId: string, id: string, version: number): Promise<void> {
  await forRisks(work, planId, 'draft')
  await risks.remove(work, await risks.locked(work, id, version, {planId}), 'risk-removed')
}

export async function writeResult(
  work: Work,
  planId: string,
  id: string,
  given: z.output<typeof resultInput>,
  version: number,
): Promise<void> {
  if (!hasBegun(await forRisks(work, planId, 'approved'), work.today)) throw conflict('control.problem.yearNotBegun')
  await risks.change(work, await risks.locked(work, id, version, {planId}), given, 'result-written')
}

/** What was approved stays published until the changed plan is. */
export async function revisePlan(work: Work, id: string, reason: string, version: number): Promise<void> {
  const plan = await planIn(work, id, 'approved')
  assertUnchanged(plan, version)
  await plans.change(work, plan, {state: 'draft'}, 'revised', {reason})
}

/** @returns the id of the paper */
export async function proposePlan(work: Work, deps: Deps, id: string, given: Proposal, version: number) {
  const plan = await planIn(work, id, 'draft')
  assertUnchanged(plan, version)
  if ((await risksOf(work.db, id)).length === 0) throw conflict('control.problem.noRisks')
  await plans.change(work, plan, {state: 'proposed'}, 'proposed')
  return propose(work, deps, {matter: matters.plan, subjectId: id, ...given})
}

/** As often as the office likes. @returns the id of the paper */
export async function proposeResults(work: Work, deps: Deps, id: string, given: Proposal, version: number) {
  const plan = await planIn(work, id, 'approved')
  assertUnchanged(plan, version)
  if ((await risksOf(work.db, id)).some(({progress}) => progress === null)) throw conflict('control.problem.noResults')
  await plans.change(work, plan, {state: 'reporting'}, 'results-proposed')
  return propose(work, deps, {matter: matters.results, subjectId: id, ...given})
}
