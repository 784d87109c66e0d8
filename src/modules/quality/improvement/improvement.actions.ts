import {type Action, assertUnchanged, type Work} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {attachAll} from '#services/files'
import type {Upload} from '#web'
import {assessmentById, assessments} from '../assessment/assessment.store.ts'
import {colleaguesOf, isHisOwn} from '../colleagues.ts'
import {actionsOfAssessment, followUps, improvements} from './improvement.store.ts'
import {type FollowUpText, isPlanned, isStanding, type PlanText, type VerificationText} from './improvement.ts'
import type {ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

/**
 * Locks an open improvement for a change. @throws Refusal not-found; forbidden; conflict when it is over or was changed
 * meanwhile
 */
async function standing(
  work: Work,
  id: string,
  action: Action<'ImprovementAction'>,
  version: number,
): Promise<ImprovementActionTable> {
  const row = await improvements.held(work, id, action, null)
  if (!isStanding(row)) throw conflict('improvement.problem.over')
  assertUnchanged(row, version)
  return row
}

/** Says who does it, and by when. The plan counts as made once this is known for every improvement. */
export async function planAction(work: Work, id: string, {remedy, ownerId, dueOn, version}: PlanText): Promise<void> {
  const row = await standing(work, id, 'plan', version)
  const owner = (await colleaguesOf(work.db, row.unitId)).find((each) => each.id === ownerId)
  if (!owner) throw invalidField('ownerId', 'form.choiceUnknown')
  await improvements.change(work, row, {remedy, ownerId, ownerName: owner.name, dueOn}, 'planned')
  await settlePlan(work, row.assessmentId)
}

/** Records the first day on which every improvement had an owner and a day. */
async function settlePlan(work: Work, assessmentId: string): Promise<void> {
  const assessment = await assessmentById(work.db, assessmentId)
  if (!assessment || assessment.improvementPlanOn !== null) return
  const actions = await actionsOfAssessment(work.db, assessmentId)
  if (!actions.filter(isStanding).every(isPlanned)) return
  await assessments.change(work, assessment, {improvementPlanOn: work.today}, 'improvement-planned')
}

async function follow(
  work: Work,
  row: ImprovementActionTable,
  {kind, onDay, words}: Pick<ImprovementFollowUpTable, 'kind' | 'onDay' | 'words'>,
  changes: Partial<ImprovementActionTable>,
): Promise<void> {
  if (onDay > work.today) throw invalidField('onDay', 'improvement.problem.future')
  const {said} = await followUps.insert(work, {actionId: row.id, unitId: row.unitId, kind, onDay, words})
  await improvements.change(work, row, changes, kind, said)
}

/** Records progress, with its evidence. */
export async function followUpAction(
  work: Work,
  id: string,
  {outcome, onDay, words, version}: FollowUpText,
  uploads: readonly Upload[],
): Promise<void> {
  const row = await standing(work, id, 'improve', version)
  const changes = outcome === 'done' ? {state: 'done' as const, doneOn: onDay} : {state: 'open' as const, doneOn: null}
  await follow(work, row, {kind: outcome, onDay, words}, changes)
  await attachAll(work, uploads, {subject: 'ImprovementAction', subjectId: id, unitId: row.unitId})
}

/**
 * Records whether the improvement is really done. Its owner may not decide this, unless the unit has nobody else.
 * @throws Refusal conflict when nobody has reported it as done; forbidden when it is the actor's own
 */
export async function verifyAction(
  work: Work,
  id: string,
  {outcome, onDay, words, version}: VerificationText,
): Promise<void> {
  const row = await standing(work, id, 'verify', version)
  if (row.state !== 'done') throw conflict('improvement.problem.notDone')
  if (await isHisOwn(work.db, row, work.actor.officialId)) throw forbidden('improvement.problem.own')
  const changes =
    outcome === 'closed' ? {state: 'closed' as const, closedOn: onDay} : {state: 'open' as const, doneOn: null}
  await follow(work, row, {kind: outcome, onDay, words}, changes)
}
