import {assertVersionUnchanged, type Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {field, type VersionedInput} from '#web'
import {assessments} from '../assessment/assessment.store.ts'
import {isAssessmentCompleted, isSelfAssessment} from '../assessment/assessment.ts'
import {requireTaskOwnerName} from '../colleagues.ts'
import {cycleSteps, findPreparationStep, listAssessmentPreparationSteps} from './cycle.store.ts'
import type {CycleStepTable} from './tables.ts'

const messagePrefix = 'cycle.stepForm'

export const cycleStepFields = {
  name: field.text(240, {label: `${messagePrefix}.name`}),
  dueOn: field.date({label: `${messagePrefix}.dueOn`}),
  ownerId: field.reference({label: `${messagePrefix}.owner`, optional: true}),
  documents: field.textarea(4000, {
    label: `${messagePrefix}.documents`,
    help: `${messagePrefix}.documentsHelp`,
    optional: true,
  }),
  doneOn: field.actDay({label: `${messagePrefix}.doneOn`, optional: true}),
  reference: field.text(240, {label: `${messagePrefix}.reference`, optional: true}),
  note: field.textarea(4000, {label: `${messagePrefix}.note`, optional: true}),
}
type StepInput = VersionedInput<typeof cycleStepFields>

/**
 * Locks an assessment in order to change its preparation steps.
 * @throws Refusal not-found; forbidden; conflict for a self-assessment, which has no steps
 */
async function lockForPreparation(tx: Tx, id: string) {
  const row = await assessments.lockForUpdate(tx, id, 'prepare', null)
  if (isSelfAssessment(row)) throw conflict('assessment.problem.state')
  return row
}

/**
 * Converts the form input to the columns of a step, adding the owner's name.
 * @throws Refusal invalid at `ownerId` when the owner is not in the unit
 */
async function toStepColumns(tx: Tx, unitId: string, {version: _, ...text}: StepInput, before?: CycleStepTable) {
  if (text.ownerId === null) return {...text, ownerName: null}
  // A completed step keeps its owner, even if the owner has since left the unit.
  if (before && text.doneOn && text.ownerId === before.ownerId) return {...text, ownerName: before.ownerName}
  return {...text, ownerName: await requireTaskOwnerName(tx, unitId, text.ownerId, text.doneOn ? null : text.dueOn)}
}

export async function addCycleStep(tx: Tx, id: string, text: StepInput): Promise<void> {
  const row = await lockForPreparation(tx, id)
  if (isAssessmentCompleted(row) && text.doneOn === null) throw conflict('assessment.problem.completed')
  const input = await toStepColumns(tx, row.unitId, text)
  const place = (await listAssessmentPreparationSteps(tx.db, id)).length + 1
  await cycleSteps.add(tx, {assessmentId: id, unitId: row.unitId, place, ...input}, 'step-added')
}

/**
 * Updates a preparation step. This is allowed after the assessment is completed too, because the certificate arrives
 * later.
 */
export async function changeCycleStep(tx: Tx, id: string, stepId: string, text: StepInput): Promise<void> {
  const row = await lockForPreparation(tx, id)
  const step = orNotFound(await findPreparationStep(tx.db, id, stepId))
  assertVersionUnchanged(step, text.version)
  const input = await toStepColumns(tx, row.unitId, text, step)
  const verb = step.doneOn === null && input.doneOn !== null ? 'step-done' : 'step-changed'
  await cycleSteps.change(tx, step, input, verb)
}

export async function reassignCycleStep(tx: Tx, id: string, ownerId: string | null): Promise<void> {
  const step = await cycleSteps.locked(tx, id, null)
  if (step.doneOn !== null) throw conflict('refusal.changed')
  await changeCycleStep(tx, step.assessmentId, id, {...step, ownerId})
}

/**
 * Removes a preparation step.
 * @throws Refusal not-found; forbidden; conflict when the step is done
 */
export const cycleStepWithdrawal = cycleSteps.withdrawal({
  parent: lockForPreparation,
  version: 'none',
  async apply(tx, step) {
    if (step.doneOn !== null) throw conflict('cycle.problem.done')
    await cycleSteps.remove(tx, step, 'step-removed')
  },
})
