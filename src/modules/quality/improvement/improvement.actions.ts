import {type Action, assertUnchanged, type Reasoned, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {attachAll} from '#services/files'
import {field, type Upload, type Versioned} from '#web'
import {assessmentById, assessments} from '../assessment/assessment.store.ts'
import {isBeingAmended} from '../assessment/assessment.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from '../assessment/tables.ts'
import {isHisOwn, ownerNameOf} from '../colleagues.ts'
import {
  actionsOfAssessment,
  deleteAction,
  followUps,
  followUpsOf,
  improvements,
  standingActions,
  withoutLeavers,
} from './improvement.store.ts'
import {isPlanned, isStanding} from './improvement.ts'
import type {ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

export const planFields = {
  remedy: field.textarea(8000, {label: 'improvement.remedy'}),
  ownerId: field.reference({label: 'improvement.fact.owner'}),
  dueOn: field.plannedDay({label: 'improvement.fact.dueOn'}),
  plannedOn: field.actDay({
    label: 'assessment.onPaperDay.improvementPlanOn',
    help: 'improvement.plannedOnHelp',
    optional: true,
  }),
}
type PlanText = Versioned<typeof planFields>

const outcomeFields = <const V extends string>(outcomes: readonly V[]) => ({
  outcome: field.radios(outcomes, 'improvement.followed', {label: 'improvement.outcome'}),
  onDay: field.actDay({label: 'improvement.onDay'}),
  words: field.textarea(8000, {label: 'improvement.words'}),
})

export const followUpFields = outcomeFields(['progress', 'done'])
type FollowUpText = Versioned<typeof followUpFields>

export const verificationFields = outcomeFields(['closed', 'not-done'])
type VerificationText = Versioned<typeof verificationFields>

/**
 * Locks an open improvement for a change. @throws Refusal not-found; forbidden; conflict when it is over or was changed
 * meanwhile
 */
async function standing(
  tx: Tx,
  id: string,
  action: Action<'ImprovementAction'>,
  version: number,
): Promise<ImprovementActionTable> {
  const row = await improvements.lockForUpdate(tx, id, action, null)
  if (!isStanding(row)) throw conflict('improvement.problem.over')
  assertUnchanged(row, version)
  return row
}

/** Says who does it, and by when. The plan counts as made once this is known for every improvement. */
export async function planAction(
  tx: Tx,
  id: string,
  {remedy, ownerId, dueOn, plannedOn, version}: PlanText,
): Promise<void> {
  const row = await standing(tx, id, 'plan', version)
  const ownerName = await ownerNameOf(tx, row.unitId, ownerId, dueOn)
  await improvements.change(tx, row, {remedy, ownerId, ownerName, dueOn}, 'planned')
  await settlePlan(tx, row.assessmentId, plannedOn ?? tx.today)
}

export async function passAction(tx: Tx, id: string, ownerId: string): Promise<void> {
  const row = await improvements.lockForUpdate(tx, id, 'plan', null)
  await planAction(tx, id, {...row, ownerId, dueOn: row.dueOn ?? tx.today, plannedOn: null})
}

/** Records the first day on which every improvement had an owner and a day. */
async function settlePlan(tx: Tx, assessmentId: string, plannedOn: string): Promise<void> {
  const assessment = await assessmentById(tx.db, assessmentId)
  if (!assessment || assessment.improvementPlanOn !== null) return
  if (plannedOn > tx.today) throw invalidField('plannedOn', 'improvement.problem.future')
  if (assessment.completedOn && plannedOn < assessment.completedOn)
    throw invalidField('plannedOn', 'assessment.problem.beforeCompleted')
  const actions = await actionsOfAssessment(tx.db, assessmentId)
  if (!actions.filter(isStanding).every(isPlanned)) return
  await assessments.change(tx, assessment, {improvementPlanOn: plannedOn}, 'improvement-planned')
}

async function follow(
  tx: Tx,
  row: ImprovementActionTable,
  {kind, onDay, words: text}: Pick<ImprovementFollowUpTable, 'kind' | 'onDay' | 'words'>,
  changes: Partial<ImprovementActionTable>,
): Promise<void> {
  if (onDay > tx.today) throw invalidField('onDay', 'improvement.problem.future')
  const {payload} = await followUps.insert(tx, {actionId: row.id, unitId: row.unitId, kind, onDay, words: text})
  await improvements.change(tx, row, changes, kind, payload)
}

/** Records progress, with its evidence. */
export async function followUpAction(
  tx: Tx,
  id: string,
  {outcome, onDay, words: text, version}: FollowUpText,
  uploads: readonly Upload[],
): Promise<void> {
  const row = await standing(tx, id, 'improve', version)
  const changes = outcome === 'done' ? {state: 'done' as const, doneOn: onDay} : {state: 'open' as const, doneOn: null}
  await follow(tx, row, {kind: outcome, onDay, words: text}, changes)
  await attachAll(tx, uploads, {subject: 'ImprovementAction', subjectId: id, unitId: row.unitId})
}

/**
 * Records whether the improvement is really done. Its owner may not decide this, unless the unit has nobody else.
 * @throws Refusal conflict when nobody has reported it as done; forbidden when it is the actor's own
 */
export async function verifyAction(
  tx: Tx,
  id: string,
  {outcome, onDay, words: text, version}: VerificationText,
): Promise<void> {
  const row = await standing(tx, id, 'verify', version)
  if (row.state !== 'done') throw conflict('improvement.problem.notDone')
  if (await isHisOwn(tx.db, row, tx.actor.officialId, tx.today)) throw forbidden('improvement.problem.own')
  const changes =
    outcome === 'closed' ? {state: 'closed' as const, closedOn: onDay} : {state: 'open' as const, doneOn: null}
  await follow(tx, row, {kind: outcome, onDay, words: text}, changes)
}

/**
 * Removes a follow-up that was entered by mistake; the others then say where the improvement stands.
 * @throws Refusal conflict: carried into a later plan, or its verification rests on it; forbidden: a verdict on his own work
 */
export const followUpWithdrawal = followUps.withdrawal({
  parent: (tx, id, version) => improvements.lockForUpdate(tx, id, 'improve', version),
  version: 'parent',
  async apply(tx, step, {reason}: Reasoned, {parent: row}) {
    if (row.state === 'carried') throw conflict('improvement.problem.over')
    if (step.kind === 'closed' || step.kind === 'not-done') {
      tx.require('verify', 'ImprovementAction', row)
      if (await isHisOwn(tx.db, row, tx.actor.officialId, tx.today)) throw forbidden('improvement.problem.own')
    }
    const others = (await followUpsOf(tx.db, row.id)).filter((each) => each.id !== step.id)
    const last = others.find(({kind}) => kind !== 'closed')
    const inherited =
      row.carriedFromId && !last ? (await improvements.locked(tx, row.carriedFromId, null)).doneOn : null
    const doneOn = last?.kind === 'done' ? last.onDay : inherited
    const closedOn = step.kind === 'closed' ? null : row.closedOn
    if (closedOn && !doneOn) throw conflict('auditPaper.problem.notLast')
    await improvements.update(tx, row, {doneOn, closedOn, state: closedOn ? 'closed' : doneOn ? 'done' : 'open'})
    await followUps.remove(tx, step, 'follow-up-withdrawn', {reason})
  },
})

// The plan that follows an assessment: its gaps with their remedies, and what earlier plans left open.

type Needed = Pick<ImprovementActionTable, 'standard' | 'practice' | 'gap' | 'remedy'>

const needed = (rows: readonly PracticeScoreTable[]): Needed[] =>
  rows.flatMap(({standard, practice, gap, remedy}) => (gap && remedy ? [{standard, practice, gap, remedy}] : []))

/** @returns whether everything has an owner and a day already; this is also true when there is nothing to improve */
export async function planImprovements(
  tx: Tx,
  assessment: QualityAssessmentTable,
  rows: readonly PracticeScoreTable[],
): Promise<boolean> {
  const own = await actionsOfAssessment(tx.db, assessment.id)
  // the first conclusion took over the earlier plans, so what stands elsewhere now belongs to later ones
  const standing = isBeingAmended(assessment) ? [] : await standingActions(tx.db, assessment.unitId)
  const earlier = standing.filter(({assessmentId}) => assessmentId !== assessment.id)
  const wanted = needed(rows)
  await renew(tx, own, wanted)
  const fresh = wanted
    .filter(({practice}) => !own.some((each) => each.practice === practice))
    .map((each) =>
      actionOf(
        assessment,
        each,
        earlier.find(({practice}) => practice === each.practice),
      ),
    )
  const goneOn = new Set(fresh.map(({carriedFromId}) => carriedFromId))
  const carried = earlier.filter(({id}) => !goneOn.has(id)).map((each) => actionOf(assessment, each, each))
  await improvements.insertAll(tx, await withoutLeavers(tx.db, [...fresh, ...carried], tx.today))
  for (const each of earlier) await carry(tx, each, assessment)
  return (await actionsOfAssessment(tx.db, assessment.id)).filter(isStanding).every(isPlanned)
}

/**
 * When an assessment is concluded again, its plan takes over the changes. Improvements that are no longer asked for are
 * deleted, unless somebody has worked on them.
 */
async function renew(tx: Tx, own: readonly ImprovementActionTable[], wanted: readonly Needed[]) {
  for (const row of own) {
    const now = wanted.find(({practice}) => practice === row.practice)
    if (!now && row.version === 1 && row.carriedFromId === null) await deleteAction(tx.db, row.id)
    if (now && (now.gap !== row.gap || now.remedy !== row.remedy))
      await improvements.update(tx, row, {gap: now.gap, remedy: now.remedy})
  }
}

/** `before`: the same improvement in an earlier plan, whose owner and day are kept. */
const actionOf = (
  {id, unitId}: QualityAssessmentTable,
  {standard, practice, gap, remedy}: Needed,
  before?: ImprovementActionTable,
) => ({
  unitId,
  assessmentId: id,
  standard,
  practice,
  gap,
  remedy,
  ownerId: before?.ownerId ?? null,
  ownerName: before?.ownerName ?? null,
  dueOn: before?.dueOn ?? null,
  state: before?.state ?? ('open' as const),
  doneOn: before?.doneOn ?? null,
  carriedFromId: before?.id ?? null,
})

async function carry(tx: Tx, row: ImprovementActionTable, {fiscalYear}: QualityAssessmentTable): Promise<void> {
  const {id: actionId, unitId} = row
  await followUps.insert(tx, {actionId, unitId, kind: 'carried', onDay: tx.today, words: String(fiscalYear)})
  await improvements.change(tx, row, {state: 'carried'}, 'carried', {after: {fiscalYear}})
}
