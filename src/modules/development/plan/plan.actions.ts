import {z} from 'zod'
import {type Action, can, differs, unlessThere, type Work} from '#core'
import {conflict, forbidden, invalidField, notFound} from '#lib'
import {leftService} from '#modules/personnel'
import {fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {
  alsoBetween,
  choice,
  optionalChoice,
  optionalWholeNumber,
  problemAt,
  readForm,
  requiredText,
  thaiDate,
} from '#web/fields'
import {type Body, backwards, version} from '../asked.ts'
import {officialsOf} from '../names.store.ts'
import {activitiesOf, appraisalWithGaps, planOfYear} from './plan.store.ts'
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
import {placesOf} from './superior.actions.ts'

export const longest = {need: 1000, way: 2000, result: 2000}

const held = (work: Work, id: string, action: Action<'IndividualPlan'>, body: Body) =>
  plans.held(work, id, action, version.parse(body.version))

/** What is left of its year. */
export const restOfYear = (fiscalYear: number, today: string) => ({
  startsOn: fiscalYearOf(today) === fiscalYear ? today : fiscalYearStart(fiscalYear),
  endsOn: fiscalYearEnd(fiscalYear),
})

/** The one plan of an official in a year, locked; begun if there is none. @throws Refusal forbidden, conflict */
async function planFor(work: Work, officialId: string, fiscalYear: number, appraisalId: string | null): Promise<Plan> {
  const there = await planOfYear(work.db, officialId, fiscalYear)
  if (there) return plans.held(work, there.id, 'write', null)
  const official = (await officialsOf(work.db, [officialId])).get(officialId)
  const [place] = await placesOf(work.db, official ? [official] : [], work.today)
  if (!place) throw notFound()
  if (official?.status === leftService) throw conflict('individualPlan.problem.left')
  const execute = () =>
    plans.add(work, 'write', {...place, officialId, fiscalYear, appraisalId, state: 'draft'}, 'begun')
  return plans.locked(work, await unlessThere({execute}, () => conflict('refusal.changed')), null)
}

/** What one agreed to is no longer what stands there: both are asked again. */
async function reopen(work: Work, plan: Plan): Promise<void> {
  const anew = {state: 'draft', officialAgreedOn: null, superiorAgreedOn: null, superiorAgreedBy: null} as const
  if (plan.state === 'draft') await plans.update(work, plan, {})
  else await plans.change(work, plan, anew, 'reopened')
}

async function addNeeds(work: Work, plan: Plan, needs: Partial<Activity>[]): Promise<void> {
  const there = await activitiesOf(work.db, plan.id)
  const rows = needs
    .filter(({need, way}) => !there.some((it) => it.need === need && (!way || it.way === way)))
    .map(({need = '', way = null, method = null}) => ({need, way, method, ...restOfYear(plan.fiscalYear, work.today)}))
  if (rows.length === 0) return
  await activities.addAll(
    work,
    rows.map((row) => ({...row, planId: plan.id, progress: 'open' as const})),
    'activity-added',
  )
  await reopen(work, plan)
}

/**
 * Begins this year's plan with the gaps of an appraisal, or adds those it lacks. Without one named it is the actor's own
 * plan, from his last appraisal if he has any. @returns the plan's id
 */
export async function beginPlan(work: Work, appraisalId: string | null): Promise<string> {
  const {officialId: own} = work.actor
  const [by, id] = appraisalId === null ? (['officialId', own] as const) : (['id', appraisalId] as const)
  const form = await appraisalWithGaps(work.db, work.ability, by, id ?? '', work.today)
  const officialId = form?.officialId ?? (appraisalId === null ? own : null)
  if (officialId === null) throw notFound()
  const plan = await planFor(work, officialId, fiscalYearOf(work.today), form?.id ?? null)
  await addNeeds(work, plan, form?.needs ?? [])
  return plan.id
}

const activityForm = ({fiscalYear}: Plan) =>
  alsoBetween(
    z.object({
      need: requiredText(longest.need),
      method: optionalChoice(methods),
      way: requiredText(longest.way),
      startsOn: thaiDate(),
      endsOn: thaiDate(),
    }),
    (given) => [
      ...backwards(given),
      ...(['startsOn', 'endsOn'] as const)
        .filter((name) => given[name] && fiscalYearOf(given[name]) !== fiscalYear)
        .map((name) => problemAt(name, 'individualPlan.problem.year', {year: fiscalYear})),
    ],
  )

async function unsettled(work: Work, plan: Plan, id: string): Promise<Activity> {
  const activity = await activities.locked(work, id, null, {planId: plan.id})
  if (isSettled(activity)) throw conflict('individualPlan.problem.settled')
  return activity
}

/** Adds an activity, or changes one. Every form carries the version of the whole plan. */
export async function writeActivity(work: Work, id: string, activityId: string | null, body: Body): Promise<void> {
  const plan = await held(work, id, 'write', body)
  const given = readForm(activityForm(plan), body)
  if (activityId === null) await activities.add(work, {...given, planId: id, progress: 'open'}, 'activity-added')
  else {
    const activity = await unsettled(work, plan, activityId)
    if (!differs(activity, given)) return
    await activities.change(work, activity, given, 'activity-changed')
  }
  await reopen(work, plan)
}

export async function removeActivity(work: Work, id: string, activityId: string, body: Body): Promise<void> {
  const plan = await held(work, id, 'write', body)
  await activities.remove(work, await unsettled(work, plan, activityId), 'activity-removed')
  await reopen(work, plan)
}

/** Why a plan cannot be agreed yet, as the key of a message. */
export function hindranceOf(all: readonly Activity[]): string | null {
  if (all.length === 0) return 'individualPlan.problem.empty'
  return all.some(({way}) => way === null) ? 'individualPlan.problem.noWay' : null
}

async function agreed(work: Work, plan: Plan, words: Partial<Plan>, verb: string): Promise<void> {
  const all = await activitiesOf(work.db, plan.id)
  const hindrance = isAgreed(plan) ? 'individualPlan.problem.agreed' : hindranceOf(all)
  if (hindrance) throw conflict(hindrance)
  const {officialAgreedOn, superiorAgreedOn} = {...plan, ...words}
  const state = officialAgreedOn && superiorAgreedOn ? stateOf(all) : 'proposed'
  await plans.change(work, plan, {...words, state}, verb)
}

const stateOf = (all: readonly Activity[]) => (all.every(isSettled) ? 'done' : 'agreed')

/** The official or his superior agrees to the plan as he saw it, in either order. */
export async function agreePlan(work: Work, id: string, body: Body): Promise<void> {
  const plan = await held(work, id, 'read', body)
  if (can(work.ability, 'accept', planSubject, plan))
    return agreed(work, plan, {officialAgreedOn: work.today}, 'accepted')
  work.require('approve', planSubject, plan)
  await agreed(work, plan, {superiorAgreedOn: work.today, superiorAgreedBy: work.actor.name}, 'approved')
}

/** For people without an account: both signed the printed plan. */
export async function agreeOnPaper(work: Work, id: string, body: Body): Promise<void> {
  const plan = await held(work, id, 'transcribe', body)
  const {signedOn} = readForm(z.object({signedOn: thaiDate()}), body)
  if (signedOn > work.today) throw invalidField('signedOn', 'individualPlan.problem.future')
  const words = {
    officialAgreedOn: plan.officialAgreedOn ?? signedOn,
    superiorAgreedOn: plan.superiorAgreedOn ?? signedOn,
    superiorAgreedBy: plan.superiorAgreedBy ?? plan.superiorName,
  }
  await agreed(work, plan, words, 'transcribed')
}

const followForm = z.object({
  progress: choice(findings),
  result: requiredText(longest.result),
  hours: optionalWholeNumber(1, 2000),
})

/** The official tells how far he is; only superior or HR find an activity done, or move it into next year's plan. */
export async function followActivity(work: Work, id: string, activityId: string, body: Body): Promise<void> {
  const plan = await held(work, id, 'write', body)
  const given = readForm(followForm, body)
  if (!isAgreed(plan)) throw conflict('individualPlan.problem.notAgreed')
  const activity = await activities.locked(work, activityId, null, {planId: id})
  if (activity.progress === 'moved') throw conflict('individualPlan.problem.settled')
  const settles = given.progress !== 'running' || activity.progress === 'done'
  if (settles && !can(work.ability, 'settle', planSubject, plan)) throw forbidden('individualPlan.problem.settles')
  await activities.change(work, activity, given, 'followed')
  if (given.progress === 'moved')
    await addNeeds(work, await planFor(work, plan.officialId, plan.fiscalYear + 1, null), [activity])
  const state = stateOf(await activitiesOf(work.db, id))
  if (state === plan.state) await plans.update(work, plan, {})
  else await plans.change(work, plan, {state}, state === 'done' ? 'done' : 'resumed')
}
