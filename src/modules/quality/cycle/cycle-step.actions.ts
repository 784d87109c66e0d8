import {assertUnchanged, type Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {field, type Versioned} from '#web'
import {assessments} from '../assessment/assessment.store.ts'
import {isCompleted, isSelf} from '../assessment/assessment.ts'
import {ownerNameOf} from '../colleagues.ts'
import {stepById, steps, stepsOfAssessment} from './cycle.store.ts'
import type {CycleStepTable} from './tables.ts'

const key = 'cycle.stepForm'

export const stepFields = {
  name: field.text(240, {label: `${key}.name`}),
  dueOn: field.date({label: `${key}.dueOn`}),
  ownerId: field.reference({label: `${key}.owner`, optional: true}),
  documents: field.textarea(4000, {label: `${key}.documents`, help: `${key}.documentsHelp`, optional: true}),
  doneOn: field.actDay({label: `${key}.doneOn`, optional: true}),
  reference: field.text(240, {label: `${key}.reference`, optional: true}),
  note: field.textarea(4000, {label: `${key}.note`, optional: true}),
}
type StepText = Versioned<typeof stepFields>

/**
 * Locks an assessment in order to change its preparation steps.
 * @throws Refusal not-found; forbidden; conflict for a self-assessment, which has no steps
 */
async function prepared(tx: Tx, id: string) {
  const row = await assessments.lockForUpdate(tx, id, 'prepare', null)
  if (isSelf(row)) throw conflict('assessment.problem.state')
  return row
}

/**
 * Converts the form input to the columns of a step, adding the owner's name.
 * @throws Refusal invalid at `ownerId` when the owner is not in the unit
 */
async function written(tx: Tx, unitId: string, {version: _, ...text}: StepText, before?: CycleStepTable) {
  if (text.ownerId === null) return {...text, ownerName: null}
  // A completed step keeps its owner, even if the owner has since left the unit.
  if (before && text.doneOn && text.ownerId === before.ownerId) return {...text, ownerName: before.ownerName}
  return {...text, ownerName: await ownerNameOf(tx, unitId, text.ownerId, text.doneOn ? null : text.dueOn)}
}

export async function addStep(tx: Tx, id: string, text: StepText): Promise<void> {
  const row = await prepared(tx, id)
  if (isCompleted(row) && text.doneOn === null) throw conflict('assessment.problem.completed')
  const input = await written(tx, row.unitId, text)
  const place = (await stepsOfAssessment(tx.db, id)).length + 1
  await steps.add(tx, {assessmentId: id, unitId: row.unitId, place, ...input}, 'step-added')
}

/**
 * Updates a preparation step. This is allowed after the assessment is completed too, because the certificate arrives
 * later.
 */
export async function changeStep(tx: Tx, id: string, stepId: string, text: StepText): Promise<void> {
  const row = await prepared(tx, id)
  const step = orNotFound(await stepById(tx.db, id, stepId))
  assertUnchanged(step, text.version)
  const input = await written(tx, row.unitId, text, step)
  const verb = step.doneOn === null && input.doneOn !== null ? 'step-done' : 'step-changed'
  await steps.change(tx, step, input, verb)
}

export async function passStep(tx: Tx, id: string, ownerId: string | null): Promise<void> {
  const step = await steps.locked(tx, id, null)
  if (step.doneOn !== null) throw conflict('refusal.changed')
  await changeStep(tx, step.assessmentId, id, {...step, ownerId})
}

/**
 * Removes a preparation step.
 * @throws Refusal not-found; forbidden; conflict when the step is done
 */
export const stepWithdrawal = steps.withdrawal({
  parent: prepared,
  version: 'none',
  async apply(tx, step) {
    if (step.doneOn !== null) throw conflict('cycle.problem.done')
    await steps.remove(tx, step, 'step-removed')
  },
})
