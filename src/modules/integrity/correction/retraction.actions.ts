// Retracts docket steps for a withdrawal or revocation, and recalculates a docket after any of its steps has changed.
import {type Deps, hasChangedFields, type Tx} from '#core'
import {Refusal} from '#lib'
import {releaseExternalDocumentNumber} from '#services/registers'
import {withdrawPaperEntries} from '#services/signatures'
import {docketSteps} from '../docket/docket.store.ts'
import {docketStepSubject} from '../docket/docket.ts'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {refreshDocketAccess} from '../docket/guard.ts'
import {lockDocket, refreshDocketState} from '../docket/lock.ts'
import {listAllAppointedMembers, syncInquiryMembers} from '../inquiry/member-sync.ts'
import {getLatestStepDate} from '../step/backdating.ts'
import type {DocketStepContext, StepKindFinder} from '../step/step.ts'
import {parseStepForm, restoreStepAnswers} from '../step/step-form.ts'
import {buildStepContext} from '../step/step-write.ts'
import {reconstructDocketBeforeStep, wereStepPreconditionsMet} from './dependencies.ts'

type Retraction = {state: 'withdrawn' | 'revoked'; reason: string}

/**
 * Marks docket steps as withdrawn (entered by mistake) or revoked, reverts their effects and recalculates the docket.
 * The steps are not deleted. A revoked document was really issued, so it keeps its number and any record that it was
 * signed on paper.
 */
export async function markStepsWithdrawnOrRevoked(
  tx: Tx,
  deps: Deps,
  kindOf: StepKindFinder,
  before: Dossier,
  retracted: readonly DocketStep[],
  {state, reason}: Retraction,
) {
  const {id: docketId, unitId} = before.docket
  for (const step of retracted.toReversed()) {
    const row = await docketSteps.locked(tx, step.id, null)
    await docketSteps.change(tx, row, {state, withdrawnReason: reason}, 'step-withdrawn', {unitId})
    await kindOf(step.kind)?.revert?.(
      tx,
      buildStepContext(tx, deps, await lockDocket(tx, docketId), step.accusedId),
      step,
    )
    if (state === 'revoked') continue
    await releaseExternalDocumentNumber(tx, docketStepSubject, step.id)
    await withdrawPaperEntries(tx, {subject: docketStepSubject, id: step.id}, reason)
  }
  if (retracted[0]) await recalculateDocket(tx, deps, kindOf, before, retracted[0])
}

/**
 * Recalculates and revalidates a docket's stored data after the step `changed` was corrected. Deadlines and rule
 * results are derived from the steps and need no update.
 */
export async function recalculateDocket(
  tx: Tx,
  deps: Deps,
  kindOf: StepKindFinder,
  before: Dossier,
  changed: DocketStep,
): Promise<void> {
  if (kindOf(changed.kind)?.aside) return
  const {id} = before.docket
  const dossier = await refreshDocketState(tx, id)
  const later = dossier.steps.filter(({place}) => (place ?? 0) > (changed.place ?? 0))
  for (const step of later) await recalculateStep(tx, deps, kindOf, dossier, step)
  const at = buildStepContext(tx, deps, await refreshDocketAccess(tx, id))
  for (const step of later)
    if ((await failsValidation(kindOf, at, step)) && !(await failsValidation(kindOf, {...at, ...before}, step)))
      throw dependentStepConflict(step)
  await syncInquiryMembers(tx, {...at, today: getLatestStepDate(kindOf, at)}, listAllAppointedMembers(before))
  await refreshDocketAccess(tx, id)
}

/**
 * Whether a recorded step now fails its own validation, such as a defence marked as waived before its deadline had
 * passed. Signed steps are never revalidated.
 */
async function failsValidation(kindOf: StepKindFinder, at: DocketStepContext, step: DocketStep): Promise<boolean> {
  const kind = kindOf(step.kind)
  if (!kind?.problems || kind.signed || !wereStepPreconditionsMet(kindOf, at, step)) return false
  return (await kind.problems(reconstructDocketBeforeStep(kindOf, at, step), step)).length > 0
}

async function recalculateStep(
  tx: Tx,
  deps: Deps,
  kindOf: StepKindFinder,
  dossier: Dossier,
  step: DocketStep,
): Promise<void> {
  const kind = kindOf(step.kind)
  if (!kind?.recounted) return
  const row = await docketSteps.locked(tx, step.id, null)
  const at = reconstructDocketBeforeStep(kindOf, buildStepContext(tx, deps, dossier), step)
  const read = await parseStepForm(kind, at, await restoreStepAnswers(kind, at, row), []).catch((error) => {
    if (!(error instanceof Refusal)) throw error
    throw dependentStepConflict(step)
  })
  const changes = {details: JSON.stringify(read.step.details), said: JSON.stringify(read.step.said)}
  if (hasChangedFields(row, changes))
    await docketSteps.change(tx, row, changes, 'step-corrected', {unitId: dossier.docket.unitId})
}

export const dependentStepConflict = ({kind, onDay: day}: DocketStep) =>
  new Refusal('conflict', {key: 'docket.problem.restsOnIt', values: {kind, day}})
