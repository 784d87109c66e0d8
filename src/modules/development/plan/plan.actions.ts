import {
  can,
  type Deps,
  differs,
  type EventExtras,
  insertOrRefuse,
  type Reader,
  type Reasoned,
  type Tx,
  transact,
  translator,
} from '#core'
import {conflict, forbidden, invalidField, notFound} from '#lib'
import {superiorsIn} from '#modules/performance'
import {leftService, noteSuperior, provinceOfUnit} from '#modules/personnel'
import {assertUnused} from '#services/disposal'
import type {JobRunner} from '#services/jobs'
import {type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {field, type Input} from '#web'
import {problemAt} from '#web/fields'
import {officialsIn} from '../course/course.actions.ts'
import {officialsOf} from '../names.store.ts'
import {backwards} from '../requested-year.ts'
import {staffOn, type Year} from '../year/year.store.ts'
import {activitiesOf, appraisalWithGaps, planOfYear, runningPlans} from './plan.store.ts'
import {
  type Activity,
  activities,
  findings,
  isAgreed,
  isSettled,
  methods,
  type Plan,
  planSubject,
  plans,
} from './plan.ts'

/** Returns the period from today to the end of a fiscal year, or the whole year if it is not the current year. */
export const restOfYear = (fiscalYear: number, today: string) => ({
  startsOn: fiscalYearOf(today) === fiscalYear ? today : fiscalYearStart(fiscalYear),
  endsOn: fiscalYearEnd(fiscalYear),
})

/**
 * Locks an official's individual plan for a year, creating the plan if it does not exist.
 * @throws Refusal forbidden, conflict
 */
async function planFor(tx: Tx, officialId: string, fiscalYear: number, appraisalId: string | null): Promise<Plan> {
  const there = await planOfYear(tx.db, officialId, fiscalYear)
  if (there) return plans.lockForUpdate(tx, there.id, 'write', null)
  const official = (await officialsOf(tx.db, [officialId])).get(officialId)
  const [place] = await placesOf(tx.db, official ? [official] : [], tx.today)
  if (!place) throw notFound()
  if (official?.status === leftService) {
    const staff = await staffOn(tx.db, await provinceOfUnit(tx.db, place.unitId), fiscalYearStart(fiscalYear))
    if (!staff.has(officialId)) throw conflict('individualPlan.problem.left')
  }
  const execute = () => plans.add(tx, 'write', {...place, officialId, fiscalYear, appraisalId, state: 'draft'}, 'begun')
  return plans.locked(tx, await insertOrRefuse({execute}, () => conflict('refusal.changed')), null)
}

/** Returns a changed plan to draft, so that the official and the superior must both agree again. */
async function reopen(tx: Tx, plan: Plan, more: EventExtras = {}): Promise<void> {
  const anew = {state: 'draft', officialAgreedOn: null, superiorAgreedOn: null, superiorAgreedBy: null} as const
  if (plan.state === 'draft') await plans.update(tx, plan, {})
  else await plans.change(tx, plan, anew, 'reopened', more)
}

async function addNeeds(tx: Tx, plan: Plan, needs: Partial<Activity>[]): Promise<void> {
  const there = await activitiesOf(tx.db, plan.id)
  const rows = needs
    .filter(({need, way}) => !there.some((it) => it.need === need && (!way || it.way === way)))
    .map(({need = '', way = null, method = null}) => ({need, way, method, ...restOfYear(plan.fiscalYear, tx.today)}))
  if (rows.length === 0) return
  await activities.addAll(
    tx,
    rows.map((row) => ({...row, planId: plan.id, progress: 'open' as const})),
    'activity-added',
  )
  await reopen(tx, plan)
}

/**
 * Creates this year's individual plan from an appraisal's competency gaps, or adds the missing gaps to the existing
 * plan. If `appraisalId` is null, it uses the user's own plan and latest appraisal, if any.
 * @returns the plan's ID
 */
export async function beginPlan(tx: Tx, appraisalId: string | null): Promise<string> {
  const {officialId: own} = tx.actor
  const [by, id] = appraisalId === null ? (['officialId', own] as const) : (['id', appraisalId] as const)
  const form = await appraisalWithGaps(tx.db, tx.ability, by, id ?? '', tx.today)
  const officialId = form?.officialId ?? (appraisalId === null ? own : null)
  if (officialId === null) throw notFound()
  const plan = await planFor(tx, officialId, fiscalYearOf(tx.today), form?.id ?? null)
  await addNeeds(tx, plan, form?.needs ?? [])
  return plan.id
}

export const activityFields = {
  need: field.textarea(1000, {rows: 2, help: true}),
  way: field.textarea(2000, {rows: 3, help: true}),
  method: field.radios(methods, 'individualPlan.method', {optional: true}),
  startsOn: field.date(),
  endsOn: field.date(),
}

type ActivityInput = Input<typeof activityFields>

export const checkActivity = (input: Partial<ActivityInput>, {fiscalYear}: Plan) => [
  ...backwards(input),
  ...(['startsOn', 'endsOn'] as const)
    .filter((name) => input[name] && fiscalYearOf(input[name]) !== fiscalYear)
    .map((name) => problemAt(name, 'individualPlan.problem.year', {year: fiscalYear})),
]

async function unsettled(tx: Tx, plan: Plan, id: string): Promise<Activity> {
  const activity = await activities.locked(tx, id, null, {planId: plan.id})
  if (isSettled(activity)) throw conflict('individualPlan.problem.settled')
  return activity
}

/** Adds an activity to a plan, or updates it if `activityId` is set. `version` is the version of the whole plan. */
export async function writeActivity(
  tx: Tx,
  id: string,
  activityId: string | null,
  typed: ActivityInput,
  version: number,
) {
  const plan = await plans.lockForUpdate(tx, id, 'write', version)
  // The keys are reordered because the history lists changes in this order.
  const {need, method, ...rest} = typed
  const input = {need, method, ...rest}
  if (activityId === null) await activities.add(tx, {...input, planId: id, progress: 'open'}, 'activity-added')
  else {
    const activity = await unsettled(tx, plan, activityId)
    if (!differs(activity, input)) return
    await activities.change(tx, activity, input, 'activity-changed')
  }
  await reopen(tx, plan)
}

export async function removeActivity(tx: Tx, id: string, activityId: string, version: number): Promise<void> {
  const plan = await plans.lockForUpdate(tx, id, 'write', version)
  await activities.remove(tx, await unsettled(tx, plan, activityId), 'activity-removed')
  await reopen(tx, plan)
}

/** Returns the message key that says why a plan cannot be agreed yet, or null if it can. */
export function hindranceOf(all: readonly Activity[]): string | null {
  if (all.length === 0) return 'individualPlan.problem.empty'
  return all.some(({way}) => way === null) ? 'individualPlan.problem.noWay' : null
}

async function agreed(tx: Tx, plan: Plan, labels: Partial<Plan>, verb: string): Promise<void> {
  const all = await activitiesOf(tx.db, plan.id)
  const hindrance = isAgreed(plan) ? 'individualPlan.problem.agreed' : hindranceOf(all)
  if (hindrance) throw conflict(hindrance)
  const {officialAgreedOn, superiorAgreedOn} = {...plan, ...labels}
  const state = officialAgreedOn && superiorAgreedOn ? stateOf(all) : 'proposed'
  await plans.change(tx, plan, {...labels, state}, verb)
}

const stateOf = (all: readonly Activity[]) => (all.every(isSettled) ? 'done' : 'agreed')

/** Records that the official or the superior agrees to this version of the plan. Either may agree first. */
export async function agreePlan(tx: Tx, id: string, version: number): Promise<void> {
  const plan = await plans.lockForUpdate(tx, id, 'read', version)
  if (can(tx.ability, 'accept', planSubject, plan)) return agreed(tx, plan, {officialAgreedOn: tx.today}, 'accepted')
  tx.require('approve', planSubject, plan)
  await agreed(tx, plan, {superiorAgreedOn: tx.today, superiorAgreedBy: tx.actor.name}, 'approved')
}

/** Records that both parties signed the printed plan, for people without an account. */
export async function agreeOnPaper(tx: Tx, deps: Deps, id: string, signedOn: Day, version: number): Promise<void> {
  const plan = await plans.lockForUpdate(tx, id, 'transcribe', version)
  if (signedOn > tx.today) throw invalidField('signedOn', 'individualPlan.problem.future')
  const labels = {
    officialAgreedOn: plan.officialAgreedOn ?? signedOn,
    superiorAgreedOn: plan.superiorAgreedOn ?? signedOn,
    superiorAgreedBy: plan.superiorAgreedBy ?? plan.superiorName,
  }
  await agreed(tx, plan, labels, 'transcribed')
  if (plan.superiorAgreedOn === null) await noteSuperior(tx, deps, 'individual-plan-signed', plan, signedOn)
}

export const followFields = {
  progress: field.radios(findings, 'individualPlan.progress'),
  result: field.textarea(2000, {rows: 4, help: true}),
  hours: field.integer(1, 2000, {optional: true, help: true}),
}

/**
 * Records an activity's progress. The official may report progress, but only the superior or HR may mark the activity
 * as done or move it to next year's plan.
 */
export async function followActivity(
  tx: Tx,
  id: string,
  activityId: string,
  input: Input<typeof followFields>,
  version: number,
) {
  const plan = await plans.lockForUpdate(tx, id, 'write', version)
  if (!isAgreed(plan)) throw conflict('individualPlan.problem.notAgreed')
  const activity = await activities.locked(tx, activityId, null, {planId: id})
  if (activity.progress === 'moved' && input.progress === 'moved') throw conflict('individualPlan.problem.settled')
  const settles = input.progress !== 'running' || isSettled(activity)
  if (settles && !can(tx.ability, 'settle', planSubject, plan)) throw forbidden('individualPlan.problem.settles')
  await activities.change(tx, activity, input, 'followed')
  if (activity.progress === 'moved') await removeMovedCopy(tx, plan, activity)
  if (input.progress === 'moved')
    await addNeeds(tx, await planFor(tx, plan.officialId, plan.fiscalYear + 1, null), [activity])
  const state = stateOf(await activitiesOf(tx.db, id))
  if (state === plan.state) await plans.update(tx, plan, {})
  else await plans.change(tx, plan, {state}, state === 'done' ? 'done' : 'resumed')
}

/** Removes the copy of a moved activity from next year's plan, unless someone has already agreed to that plan. */
async function removeMovedCopy(tx: Tx, {officialId, fiscalYear}: Plan, {need, way}: Activity): Promise<void> {
  const next = await planOfYear(tx.db, officialId, fiscalYear + 1)
  if (next?.state !== 'draft') return
  const copy = (await activitiesOf(tx.db, next.id)).find(
    (it) => it.need === need && it.way === way && it.progress === 'open',
  )
  if (copy) await removeActivity(tx, next.id, copy.id, next.version)
}

/**
 * Creates plans for the listed officials. HR uses this for people who have no account or appraisal in Mukda.
 * @returns the plans' IDs
 */
export async function beginPlansOf(tx: Tx, year: Year, names: string): Promise<string[]> {
  const ids = []
  for (const officialId of await officialsIn(tx, year, names, fiscalYearStart(year.fiscalYear)))
    ids.push((await planFor(tx, officialId, year.fiscalYear, null)).id)
  return ids
}

/** Withdraws the agreement to a plan, keeping its progress reports. An empty, unused draft is deleted instead. */
export const planWithdrawal = plans.withdrawal({
  action: 'transcribe',
  async apply(tx, plan, {reason}: Reasoned) {
    if (plan.state !== 'draft') return reopen(tx, plan, {reason})
    if ((await activitiesOf(tx.db, plan.id)).length > 0) throw conflict('individualPlan.problem.stays')
    await assertUnused(tx, 'development-plan', {[planSubject]: [plan.id]}, 'individualPlan.problem.stays')
    await plans.remove(tx, plan, 'removed', {reason})
  },
})


type Official = {id: string; unitId: string}

/** Returns each official's current unit and superiors, as the columns of an individual plan. */
export async function placesOf(db: Reader, officials: Official[], today: Day) {
  if (!officials[0]) return []
  const above = await superiorsIn(db, officials[0].unitId, today)
  const chains = officials.map((official) => ({unitId: official.unitId, chain: above(official)}))
  const heads = await officialsOf(db, [...new Set(chains.flatMap(({chain}) => chain[0] ?? []))])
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
export const followSuperiors: JobRunner = async (deps, {caller}) => {
  const open = await runningPlans(deps.db, fiscalYearOf(deps.clock.today()))
  const officials = open.map(({officialId, worksIn}) => ({id: officialId, unitId: worksIn}))
  const places = await placesOf(deps.db, officials, deps.clock.today())
  let changed = 0
  for (const [at, plan] of open.entries()) {
    const place = places[at]
    if (!place || !differs(plan, place)) continue
    await transact(deps, caller, async (tx) => plans.change(tx, await plans.locked(tx, plan.id, null), place, 'handed'))
    changed += 1
  }
  return {changed}
}
