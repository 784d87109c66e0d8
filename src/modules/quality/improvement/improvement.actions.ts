import {type Action, assertVersionUnchanged, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {attachUploads} from '#services/files'
import {field, type Upload, type VersionedInput} from '#web'
import {assessmentById, assessments} from '../assessment/assessment.store.ts'
import {isSelfVerificationBarred, requireTaskOwnerName} from '../colleagues.ts'
import {
  improvementFollowUps,
  improvements,
  listAssessmentImprovements,
  listImprovementFollowUps,
} from './improvement.store.ts'
import {
  findLatestImprovementPlanDate,
  isDuplicateOrCarryOverFollowUp,
  isImprovementActive,
  isImprovementPlanned,
} from './improvement.ts'
import type {ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

export const improvementPlanFields = {
  remedy: field.textarea(8000, {label: 'improvement.remedy'}),
  ownerId: field.reference({label: 'improvement.fact.owner'}),
  dueOn: field.plannedDay({label: 'improvement.fact.dueOn'}),
  plannedOn: field.actDay({
    label: 'assessment.onPaperDay.improvementPlanOn',
    help: 'improvement.plannedOnHelp',
    optional: true,
  }),
}
type PlanInput = VersionedInput<typeof improvementPlanFields>

const outcomeFields = <const V extends string>(outcomes: readonly V[]) => ({
  outcome: field.radios(outcomes, 'improvement.followed', {label: 'improvement.outcome'}),
  onDay: field.actDay({label: 'improvement.onDay'}),
  words: field.textarea(8000, {label: 'improvement.words'}),
})

export const improvementFollowUpFields = outcomeFields(['progress', 'done'])
type FollowUpInput = VersionedInput<typeof improvementFollowUpFields>

export const verificationFields = outcomeFields(['closed', 'not-done'])
type VerificationInput = VersionedInput<typeof verificationFields>

/**
 * Locks an open improvement for a change. @throws Refusal not-found; forbidden; conflict when it is over or was changed
 * meanwhile
 */
async function lockActiveImprovement(
  tx: Tx,
  id: string,
  action: Action<'ImprovementAction'>,
  version: number,
): Promise<ImprovementActionTable> {
  const row = await improvements.lockForUpdate(tx, id, action, null)
  if (!isImprovementActive(row)) throw conflict('improvement.problem.over')
  assertVersionUnchanged(row, version)
  return row
}

/**
 * Sets an improvement's remedy, owner and due date. The improvement plan is complete once every improvement has an
 * owner and a due date.
 */
export async function planImprovement(
  tx: Tx,
  id: string,
  {remedy, ownerId, dueOn, plannedOn, version}: PlanInput,
): Promise<void> {
  const row = await lockActiveImprovement(tx, id, 'plan', version)
  const ownerName = await requireTaskOwnerName(tx, row.unitId, ownerId, dueOn)
  const firstPlannedOn = plannedOn ?? (isImprovementPlanned(row) ? row.plannedOn : tx.today)
  await improvements.change(tx, row, {remedy, ownerId, ownerName, dueOn, plannedOn: firstPlannedOn}, 'planned')
  await recordPlanDateIfComplete(tx, row.assessmentId, plannedOn ?? tx.today)
}

export async function reassignImprovement(tx: Tx, id: string, ownerId: string): Promise<void> {
  const row = await improvements.lockForUpdate(tx, id, 'plan', null)
  await planImprovement(tx, id, {...row, ownerId, dueOn: row.dueOn ?? tx.today, plannedOn: null})
}

/** Records the date of the assessment's improvement plan once every active improvement has an owner and a due date. */
async function recordPlanDateIfComplete(
  tx: Tx,
  assessmentId: string,
  plannedOn: string,
  dateField = 'plannedOn',
): Promise<void> {
  const assessment = await assessmentById(tx.db, assessmentId)
  if (!assessment || assessment.improvementPlanOn !== null) return
  if (assessment.completedOn && plannedOn < assessment.completedOn)
    throw invalidField(dateField, 'assessment.problem.beforeCompleted')
  const actions = await listAssessmentImprovements(tx.db, assessmentId)
  if (!actions.filter(isImprovementActive).every(isImprovementPlanned)) return
  const lastPlannedOn = findLatestImprovementPlanDate(actions) ?? plannedOn
  const improvementPlanOn = lastPlannedOn > plannedOn ? lastPlannedOn : plannedOn
  await assessments.change(tx, assessment, {improvementPlanOn}, 'improvement-planned')
}

async function addFollowUp(
  tx: Tx,
  row: ImprovementActionTable,
  {kind, onDay, words: text}: Pick<ImprovementFollowUpTable, 'kind' | 'onDay' | 'words'>,
  changes: Partial<ImprovementActionTable>,
): Promise<void> {
  // A backdated follow-up does not override the status set by a follow-up with a later date.
  const [latest] = await listImprovementFollowUps(tx.db, row.id)
  const isOverruled = kind !== 'same' && kind !== 'closed' && latest && latest.onDay > onDay
  const {payload} = await improvementFollowUps.insert(tx, {
    actionId: row.id,
    unitId: row.unitId,
    kind,
    onDay,
    words: text,
  })
  await improvements.change(tx, row, isOverruled ? {} : changes, kind, payload)
}

/** Records progress, with its evidence. */
export async function followUpImprovement(
  tx: Tx,
  id: string,
  {outcome, onDay, words: text, version}: FollowUpInput,
  uploads: readonly Upload[],
): Promise<void> {
  const row = await lockActiveImprovement(tx, id, 'improve', version)
  const changes = outcome === 'done' ? {state: 'done' as const, doneOn: onDay} : {state: 'open' as const, doneOn: null}
  await addFollowUp(tx, row, {kind: outcome, onDay, words: text}, changes)
  await attachUploads(tx, uploads, {subject: 'ImprovementAction', subjectId: id, unitId: row.unitId})
}

/**
 * Records whether the improvement is really done. Its owner may not decide this, unless the unit has nobody else.
 * @throws Refusal conflict when nobody has reported it as done; forbidden when it is the actor's own
 */
export async function verifyImprovement(
  tx: Tx,
  id: string,
  {outcome, onDay, words: text, version}: VerificationInput,
): Promise<void> {
  const row = await lockActiveImprovement(tx, id, 'verify', version)
  if (row.state !== 'done') throw conflict('improvement.problem.notDone')
  if (await isSelfVerificationBarred(tx.db, row, tx.actor.officialId, tx.today))
    throw forbidden('improvement.problem.own')
  const changes =
    outcome === 'closed' ? {state: 'closed' as const, closedOn: onDay} : {state: 'open' as const, doneOn: null}
  await addFollowUp(tx, row, {kind: outcome, onDay, words: text}, changes)
}

/**
 * Removes a follow-up that was entered by mistake, and recalculates the improvement's status from the remaining
 * follow-ups.
 * @throws Refusal conflict: the improvement was carried into a later plan, or its verification depends on this
 * follow-up; forbidden: the follow-up verifies the actor's own work
 */
export const followUpWithdrawal = improvementFollowUps.withdrawal({
  parent: (tx, id, version) => improvements.lockForUpdate(tx, id, 'improve', version),
  version: 'parent',
  async apply(tx, step, {reason}: ReasonOnlyInput, {parent: row}) {
    if (row.sameAsId && isDuplicateOrCarryOverFollowUp(step)) return unlink(tx, row, step, reason)
    if (row.state === 'carried') throw conflict('improvement.problem.over')
    if (step.kind === 'closed' || step.kind === 'not-done') {
      tx.require('verify', 'ImprovementAction', row)
      if (await isSelfVerificationBarred(tx.db, row, tx.actor.officialId, tx.today))
        throw forbidden('improvement.problem.own')
    }
    const others = (await listImprovementFollowUps(tx.db, row.id)).filter((each) => each.id !== step.id)
    const last = others.find(({kind}) => kind !== 'closed')
    const copied = row.carriedFromId && !last ? await improvements.locked(tx, row.carriedFromId, null) : null
    const inherited = copied?.assessmentId === row.assessmentId ? copied.doneOn : null
    const doneOn = last?.kind === 'done' ? last.onDay : inherited
    const closedOn = step.kind === 'closed' ? null : row.closedOn
    if (closedOn && !doneOn) throw conflict('auditPaper.problem.notLast')
    await improvements.update(tx, row, {doneOn, closedOn, state: closedOn ? 'closed' : doneOn ? 'done' : 'open'})
    await improvementFollowUps.remove(tx, step, 'follow-up-withdrawn', {reason})
  },
})

export const duplicateImprovementFields = {
  sameAsId: field.reference({kind: 'radios', label: 'improvement.fact.sameAs'}),
  onDay: improvementFollowUpFields.onDay,
  words: improvementFollowUpFields.words,
}

/**
 * Marks a recommendation as a duplicate of another, under which it is then followed up. Withdrawing the resulting
 * follow-up entry undoes this.
 */
export async function markImprovementAsDuplicate(
  tx: Tx,
  id: string,
  {sameAsId, onDay, words: text, version}: VersionedInput<typeof duplicateImprovementFields>,
): Promise<void> {
  const row = await lockActiveImprovement(tx, id, 'plan', version)
  const found = await improvements.one(tx.db, tx.ability, sameAsId)
  const other = found && (await improvements.locked(tx, found.id, null))
  if (!other || other.id === id || other.unitId !== row.unitId || other.state === 'carried')
    throw invalidField('sameAsId', 'form.choiceUnknown')
  if (other.closedOn && other.closedOn < onDay)
    throw invalidField('sameAsId', 'improvement.problem.closedBefore', {day: other.closedOn})
  await addFollowUp(tx, row, {kind: 'same', onDay, words: text}, {state: 'carried', sameAsId})
  improvements.tell(tx, other, 'duplicate-linked', {after: {recommendation: row.recommendation}})
  await recordPlanDateIfComplete(tx, row.assessmentId, onDay, 'onDay')
}

async function unlink(tx: Tx, row: ImprovementActionTable, link: ImprovementFollowUpTable, reason: string) {
  tx.require('plan', 'ImprovementAction', row)
  await improvements.update(tx, row, {sameAsId: null, state: row.doneOn ? 'done' : 'open'})
  await improvementFollowUps.remove(tx, link, 'follow-up-withdrawn', {reason})
  // A recommendation marked as a duplicate needs no owner or due date. Once that mark is removed, the recommendation
  // needs both again, so the improvement plan may no longer be complete.
  const assessment = await assessments.locked(tx, row.assessmentId, null)
  if (!isImprovementPlanned(row) && assessment.improvementPlanOn && assessment.improvementPlanOn >= link.onDay)
    await assessments.change(tx, assessment, {improvementPlanOn: null}, 'dates-corrected', {reason})
}
