import {
  can,
  type Deps,
  type ExtraEventFields,
  hasChangedFields,
  insertOrRejectDuplicate,
  type Reader,
  type ReasonOnlyInput,
  type Tx,
  transact,
  translator,
} from '#core'
import {conflict, forbidden, invalidField, notFound} from '#lib'
import {loadSuperiorsLookup} from '#modules/performance'
import {leftServiceStatus, provinceOfUnit, recordSuperiorSignature} from '#modules/personnel'
import {assertRecordUnused} from '#services/disposal'
import type {JobRunner} from '#services/jobs'
import {type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError} from '#web/fields'
import {resolveNomineeIds} from '../course/course.actions.ts'
import {loadOfficialSummaries} from '../names.store.ts'
import {validateStartBeforeEnd} from '../requested-year.ts'
import {type DevelopmentYearKey, loadStaffIdsOnDate} from '../year/year.store.ts'
import {
  findAppraisalWithDevelopmentNeeds,
  findIndividualPlan,
  listActiveIndividualPlans,
  listPlanActivities,
} from './plan.store.ts'
import {
  activityFollowUpStatuses,
  developmentMethods,
  type IndividualPlan,
  individualPlanSubject,
  individualPlans,
  isActivityFinished,
  isPlanAgreed,
  type PlanActivity,
  planActivities,
} from './plan.ts'

/** Returns the period from today to the end of a fiscal year, or the whole year if it is not the current year. */
export const remainingFiscalYearPeriod = (fiscalYear: number, today: string) => ({
  startsOn: fiscalYearOf(today) === fiscalYear ? today : fiscalYearStart(fiscalYear),
  endsOn: fiscalYearEnd(fiscalYear),
})

/**
 * Locks an official's individual plan for a year, creating the plan if it does not exist.
 * @throws Refusal forbidden, conflict
 */
async function lockOrCreatePlan(
  tx: Tx,
  officialId: string,
  fiscalYear: number,
  appraisalId: string | null,
): Promise<IndividualPlan> {
  const existing = await findIndividualPlan(tx.db, officialId, fiscalYear)
  if (existing) return individualPlans.lockForUpdate(tx, existing.id, 'write', null)
  const official = (await loadOfficialSummaries(tx.db, [officialId])).get(officialId)
  const [place] = await loadReportingLines(tx.db, official ? [official] : [], tx.today)
  if (!place) throw notFound()
  if (official?.status === leftServiceStatus) {
    const staff = await loadStaffIdsOnDate(
      tx.db,
      await provinceOfUnit(tx.db, place.unitId),
      fiscalYearStart(fiscalYear),
    )
    if (!staff.has(officialId)) throw conflict('individualPlan.problem.left')
  }
  const execute = () =>
    individualPlans.add(tx, 'write', {...place, officialId, fiscalYear, appraisalId, state: 'draft'}, 'begun')
  return individualPlans.locked(tx, await insertOrRejectDuplicate({execute}, () => conflict('refusal.changed')), null)
}

/** Returns a changed plan to draft, so that the official and the superior must both agree again. */
async function resetAgreement(tx: Tx, plan: IndividualPlan, more: ExtraEventFields = {}): Promise<void> {
  const anew = {state: 'draft', officialAgreedOn: null, superiorAgreedOn: null, superiorAgreedBy: null} as const
  if (plan.state === 'draft') await individualPlans.update(tx, plan, {})
  else await individualPlans.change(tx, plan, anew, 'reopened', more)
}

async function addNeeds(tx: Tx, plan: IndividualPlan, needs: Partial<PlanActivity>[]): Promise<void> {
  const existing = await listPlanActivities(tx.db, plan.id)
  const rows = needs
    .filter(({need, way}) => !existing.some((it) => it.need === need && (!way || it.way === way)))
    .map(({need = '', way = null, method = null}) => ({
      need,
      way,
      method,
      ...remainingFiscalYearPeriod(plan.fiscalYear, tx.today),
    }))
  if (rows.length === 0) return
  await planActivities.addAll(
    tx,
    rows.map((row) => ({...row, planId: plan.id, progress: 'open' as const})),
    'activity-added',
  )
  await resetAgreement(tx, plan)
}

/**
 * Creates this year's individual plan from an appraisal's competency gaps, or adds the missing gaps to the existing
 * plan. If `appraisalId` is null, it uses the user's own plan and latest appraisal, if any.
 * @returns the plan's ID
 */
export async function beginIndividualPlan(tx: Tx, appraisalId: string | null): Promise<string> {
  const {officialId: own} = tx.actor
  const [by, id] = appraisalId === null ? (['officialId', own] as const) : (['id', appraisalId] as const)
  const form = await findAppraisalWithDevelopmentNeeds(tx.db, tx.ability, by, id ?? '', tx.today)
  const officialId = form?.officialId ?? (appraisalId === null ? own : null)
  if (officialId === null) throw notFound()
  const plan = await lockOrCreatePlan(tx, officialId, fiscalYearOf(tx.today), form?.id ?? null)
  await addNeeds(tx, plan, form?.needs ?? [])
  return plan.id
}

export const planActivityFields = {
  need: field.textarea(1000, {rows: 2, help: true}),
  way: field.textarea(2000, {rows: 3, help: true}),
  method: field.radios(developmentMethods, 'individualPlan.method', {optional: true}),
  startsOn: field.date(),
  endsOn: field.date(),
}

type ActivityInput = Input<typeof planActivityFields>

export const validatePlanActivity = (input: Partial<ActivityInput>, {fiscalYear}: IndividualPlan) => [
  ...validateStartBeforeEnd(input),
  ...(['startsOn', 'endsOn'] as const)
    .filter((name) => input[name] && fiscalYearOf(input[name]) !== fiscalYear)
    .map((name) => buildFieldError(name, 'individualPlan.problem.year', {year: fiscalYear})),
]

async function lockUnfinishedActivity(tx: Tx, plan: IndividualPlan, id: string): Promise<PlanActivity> {
  const activity = await planActivities.locked(tx, id, null, {planId: plan.id})
  if (isActivityFinished(activity)) throw conflict('individualPlan.problem.settled')
  return activity
}

/** Adds an activity to a plan, or updates it if `activityId` is set. `version` is the version of the whole plan. */
export async function savePlanActivity(
  tx: Tx,
  id: string,
  activityId: string | null,
  typed: ActivityInput,
  version: number,
) {
  const plan = await individualPlans.lockForUpdate(tx, id, 'write', version)
  // The keys are reordered because the history lists changes in this order.
  const {need, method, ...rest} = typed
  const input = {need, method, ...rest}
  if (activityId === null) await planActivities.add(tx, {...input, planId: id, progress: 'open'}, 'activity-added')
  else {
    const activity = await lockUnfinishedActivity(tx, plan, activityId)
    if (!hasChangedFields(activity, input)) return
    await planActivities.change(tx, activity, input, 'activity-changed')
  }
  await resetAgreement(tx, plan)
}

export async function removePlanActivity(tx: Tx, id: string, activityId: string, version: number): Promise<void> {
  const plan = await individualPlans.lockForUpdate(tx, id, 'write', version)
  await planActivities.remove(tx, await lockUnfinishedActivity(tx, plan, activityId), 'activity-removed')
  await resetAgreement(tx, plan)
}

/** Returns the message key that says why a plan cannot be agreed yet, or null if it can. */
export function findPlanAgreementObstacle(all: readonly PlanActivity[]): string | null {
  if (all.length === 0) return 'individualPlan.problem.empty'
  return all.some(({way}) => way === null) ? 'individualPlan.problem.noWay' : null
}

async function recordAgreement(
  tx: Tx,
  plan: IndividualPlan,
  agreementColumns: Partial<IndividualPlan>,
  verb: string,
): Promise<void> {
  const all = await listPlanActivities(tx.db, plan.id)
  const hindrance = isPlanAgreed(plan) ? 'individualPlan.problem.agreed' : findPlanAgreementObstacle(all)
  if (hindrance) throw conflict(hindrance)
  const {officialAgreedOn, superiorAgreedOn} = {...plan, ...agreementColumns}
  const state = officialAgreedOn && superiorAgreedOn ? deriveAgreedState(all) : 'proposed'
  await individualPlans.change(tx, plan, {...agreementColumns, state}, verb)
}

const deriveAgreedState = (all: readonly PlanActivity[]) => (all.every(isActivityFinished) ? 'done' : 'agreed')

/** Records that the official or the superior agrees to this version of the plan. Either may agree first. */
export async function agreeToIndividualPlan(tx: Tx, id: string, version: number): Promise<void> {
  const plan = await individualPlans.lockForUpdate(tx, id, 'read', version)
  if (can(tx.ability, 'accept', individualPlanSubject, plan))
    return recordAgreement(tx, plan, {officialAgreedOn: tx.today}, 'accepted')
  tx.require('approve', individualPlanSubject, plan)
  await recordAgreement(tx, plan, {superiorAgreedOn: tx.today, superiorAgreedBy: tx.actor.name}, 'approved')
}

/** Records that both parties signed the printed plan, for people without an account. */
export async function recordPlanSignedOnPaper(
  tx: Tx,
  deps: Deps,
  id: string,
  signedOn: Day,
  version: number,
): Promise<void> {
  const plan = await individualPlans.lockForUpdate(tx, id, 'transcribe', version)
  if (signedOn > tx.today) throw invalidField('signedOn', 'individualPlan.problem.future')
  const agreementColumns = {
    officialAgreedOn: plan.officialAgreedOn ?? signedOn,
    superiorAgreedOn: plan.superiorAgreedOn ?? signedOn,
    superiorAgreedBy: plan.superiorAgreedBy ?? plan.superiorName,
  }
  await recordAgreement(tx, plan, agreementColumns, 'transcribed')
  if (plan.superiorAgreedOn === null) await recordSuperiorSignature(tx, deps, 'individual-plan-signed', plan, signedOn)
}

export const activityProgressFields = {
  progress: field.radios(activityFollowUpStatuses, 'individualPlan.progress'),
  result: field.textarea(2000, {rows: 4, help: true}),
  hours: field.integer(1, 2000, {optional: true, help: true}),
}

/**
 * Records an activity's progress. The official may report progress, but only the superior or HR may mark the activity
 * as done or move it to next year's plan.
 */
export async function recordActivityProgress(
  tx: Tx,
  id: string,
  activityId: string,
  input: Input<typeof activityProgressFields>,
  version: number,
) {
  const plan = await individualPlans.lockForUpdate(tx, id, 'write', version)
  if (!isPlanAgreed(plan)) throw conflict('individualPlan.problem.notAgreed')
  const activity = await planActivities.locked(tx, activityId, null, {planId: id})
  if (activity.progress === 'moved' && input.progress === 'moved') throw conflict('individualPlan.problem.settled')
  const settles = input.progress !== 'running' || isActivityFinished(activity)
  if (settles && !can(tx.ability, 'settle', individualPlanSubject, plan))
    throw forbidden('individualPlan.problem.settles')
  await planActivities.change(tx, activity, input, 'followed')
  if (activity.progress === 'moved') await removeMovedCopy(tx, plan, activity)
  if (input.progress === 'moved')
    await addNeeds(tx, await lockOrCreatePlan(tx, plan.officialId, plan.fiscalYear + 1, null), [activity])
  const state = deriveAgreedState(await listPlanActivities(tx.db, id))
  if (state === plan.state) await individualPlans.update(tx, plan, {})
  else await individualPlans.change(tx, plan, {state}, state === 'done' ? 'done' : 'resumed')
}

/**
 * Undoes the postponement of an activity by removing its copy from next year's plan. The copy stays if the official or
 * the superior has already agreed to that plan.
 */
async function removeMovedCopy(
  tx: Tx,
  {officialId, fiscalYear}: IndividualPlan,
  {need, way}: PlanActivity,
): Promise<void> {
  const next = await findIndividualPlan(tx.db, officialId, fiscalYear + 1)
  if (next?.state !== 'draft') return
  const copy = (await listPlanActivities(tx.db, next.id)).find(
    (it) => it.need === need && it.way === way && it.progress === 'open',
  )
  if (copy) await removePlanActivity(tx, next.id, copy.id, next.version)
}

/**
 * Creates plans for the listed officials. HR uses this for people who have no account or appraisal in Mukda.
 * @returns the plans' IDs
 */
export async function beginPlansForOfficials(tx: Tx, year: DevelopmentYearKey, names: string): Promise<string[]> {
  const ids = []
  for (const officialId of await resolveNomineeIds(tx, year, names, fiscalYearStart(year.fiscalYear)))
    ids.push((await lockOrCreatePlan(tx, officialId, year.fiscalYear, null)).id)
  return ids
}

/** Withdraws the agreement to a plan, keeping its progress reports. An empty, unused draft is deleted instead. */
export const individualPlanWithdrawal = individualPlans.withdrawal({
  action: 'transcribe',
  async apply(tx, plan, {reason}: ReasonOnlyInput) {
    if (plan.state !== 'draft') return resetAgreement(tx, plan, {reason})
    if ((await listPlanActivities(tx.db, plan.id)).length > 0) throw conflict('individualPlan.problem.stays')
    await assertRecordUnused(
      tx,
      'development-plan',
      {[individualPlanSubject]: [plan.id]},
      'individualPlan.problem.stays',
    )
    await individualPlans.remove(tx, plan, 'removed', {reason})
  },
})

type Official = {id: string; unitId: string}

/** Returns each official's current unit and superiors, as the columns of an individual plan. */
export async function loadReportingLines(db: Reader, officials: Official[], today: Day) {
  if (!officials[0]) return []
  const above = await loadSuperiorsLookup(db, officials[0].unitId, today)
  const chains = officials.map((official) => ({unitId: official.unitId, chain: above(official)}))
  const heads = await loadOfficialSummaries(db, [...new Set(chains.flatMap(({chain}) => chain[0] ?? []))])
  return chains.map(({unitId, chain: [superiorId = null, upperId = null]}) => ({
    unitId,
    superiorId,
    upperId,
    superiorName: heads.get(superiorId ?? '')?.name ?? translator('th')('individualPlan.governor'),
  }))
}

/**
 * A job that updates active plans to each official's current unit and superior. An agreed plan stays agreed under a new
 * superior.
 */
export const syncPlanSuperiors: JobRunner = async (deps, {caller}) => {
  const open = await listActiveIndividualPlans(deps.db, fiscalYearOf(deps.clock.today()))
  const officials = open.map(({officialId, worksIn}) => ({id: officialId, unitId: worksIn}))
  const places = await loadReportingLines(deps.db, officials, deps.clock.today())
  let changed = 0
  for (const [at, plan] of open.entries()) {
    const place = places[at]
    if (!place || !hasChangedFields(plan, place)) continue
    await transact(deps, caller, async (tx) =>
      individualPlans.change(tx, await individualPlans.locked(tx, plan.id, null), place, 'handed'),
    )
    changed += 1
  }
  return {changed}
}
