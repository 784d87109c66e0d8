// Determines which later steps of a docket depend on a step.

import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import {listAllAppointedMembers} from '../inquiry/member-sync.ts'
import {findServedDocumentStep} from '../own/own.ts'
import {rebuildDossierWithSteps} from '../step/backdating.ts'
import type {DocketSnapshot, StepKindFinder} from '../step/step.ts'

/** Reconstructs the docket as it was just before this step. */
export function reconstructDocketBeforeStep<D extends Dossier>(
  kindOf: StepKindFinder,
  dossier: D,
  step: Omit<DocketStep, 'details'>,
): D & DocketSnapshot {
  const earlier = dossier.steps.filter(({place}) => (place ?? 0) < (step.place ?? 0))
  const isAboutAccused = kindOf(step.kind)?.about === 'accused'
  const since = {steps: dossier.steps.slice(earlier.length), proposed: []}
  const accused = dossier.accused.map((who) => ({
    ...who,
    ...listStepsIncludingEarlierProceedings({...since, who}, 'post-stated', 'accused-moved')[0]?.details.before,
  }))
  return {
    ...rebuildDossierWithSteps(dossier, earlier),
    accused,
    bars: dossier.bars.filter(({recordedAt, liftedReason}) => recordedAt < step.recordedAt || liftedReason !== null),
    who: accused.find(({id}) => isAboutAccused && id === step.accusedId) ?? null,
    today: step.onDay,
  }
}

export const wereStepPreconditionsMet = (kindOf: StepKindFinder, dossier: Dossier, step: DocketStep): boolean =>
  Boolean(kindOf(step.kind)?.when(reconstructDocketBeforeStep(kindOf, dossier, step)))

/** Whether all steps and committee members that this step refers to exist in the docket. */
function hasValidReferences({steps}: Dossier, {details}: DocketStep): boolean {
  const known: unknown[] = [null, ...steps.map(({id}) => id), ...listAllAppointedMembers({steps}).map(({key}) => key)]
  return Object.entries(details)
    .filter(([name]) => name.endsWith('StepId') || name === 'memberKey' || name === 'present')
    .every(([, named]) => [named].flat().every((each) => known.includes(each)))
}

/**
 * Whether `step` stops being valid when the docket changes from `before` to `after`. For example, take a step recording
 * that a document was delivered to the accused. If that document is withdrawn, the step would point to an earlier
 * document instead, and wrongly let the accused read it.
 */
const becomesInvalid = (kindOf: StepKindFinder, before: Dossier, after: Dossier, step: DocketStep): boolean =>
  (wereStepPreconditionsMet(kindOf, before, step) && !wereStepPreconditionsMet(kindOf, after, step)) ||
  (hasValidReferences(before, step) && !hasValidReferences(after, step)) ||
  findServedDocumentStep(reconstructDocketBeforeStep(kindOf, before, step), step)?.id !==
    findServedDocumentStep(reconstructDocketBeforeStep(kindOf, after, step), step)?.id

/** Lists the steps that would become invalid if the docket's steps were replaced by `steps`. */
export function listInvalidatedSteps(
  kindOf: StepKindFinder,
  dossier: Dossier,
  steps: readonly DocketStep[],
): DocketStep[] {
  const changed: Dossier = {...dossier, steps: []}
  for (const step of steps) {
    const isChecked = dossier.steps.includes(step) && !kindOf(step.kind)?.aside && step.kind !== 'revoked'
    if (!isChecked || !becomesInvalid(kindOf, dossier, changed, step)) changed.steps.push(step)
  }
  return steps.filter((step) => !changed.steps.includes(step))
}

/** Lists these steps and all steps that depend on them, in docket order. */
export function listStepsWithDependents(
  kindOf: StepKindFinder,
  dossier: Dossier,
  ids: readonly string[],
): DocketStep[] {
  const others = dossier.steps.filter(({id}) => !ids.includes(id))
  const dependents = listInvalidatedSteps(kindOf, dossier, others)
  return dossier.steps.filter((step) => ids.includes(step.id) || dependents.includes(step))
}
