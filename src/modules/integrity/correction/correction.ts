// Determines whether a docket step can be corrected or withdrawn, and which later steps depend on it.

import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {listAllAppointedMembers} from '../inquiry/member-sync.ts'
import {findDocketStepKind} from '../kinds.ts'
import {findServedDocumentStep} from '../own/own.ts'
import {rebuildDossierWithSteps} from '../step/backdating.ts'
import type {DocketSnapshot, StepKind} from '../step/step.ts'

/**
 * Whether a step can be withdrawn. A step signed through an approval request must be amended or revoked instead. A
 * revocation cannot be withdrawn: the document must be issued again.
 */
export const canWithdrawDocketStep = ({
  kind,
  state,
  decisionId,
}: Pick<DocketStepTable, 'kind' | 'state' | 'decisionId'>): boolean =>
  state === 'done' && decisionId === null && kind !== 'revoked' && Boolean(findDocketStepKind(kind)?.by)

/**
 * Whether a docket step can be corrected. A note or message that was not entered through the step's form, such as one
 * sent by the complainant, cannot be corrected. Nor can a step that joins two dockets, which must be withdrawn and
 * recorded again.
 */
export const canCorrectDocketStep = (row: DocketStepTable): boolean =>
  canWithdrawDocketStep(row) && row.kind !== 'joined' && (row.typed !== null || !['note', 'added'].includes(row.kind))

/**
 * Whether the files of this type of step may be deleted. Files from a committee or the complainant may be evidence, so
 * they never are.
 */
export const canDeleteStepFiles = ({by, aside}: StepKind): boolean => by === 'edit' && !aside

/** Reconstructs the docket as it was just before this step. */
export function reconstructDocketBeforeStep<D extends Dossier>(
  dossier: D,
  step: Omit<DocketStep, 'details'>,
): D & DocketSnapshot {
  const earlier = dossier.steps.filter(({place}) => (place ?? 0) < (step.place ?? 0))
  const isAboutAccused = findDocketStepKind(step.kind)?.about === 'accused'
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

export const wereStepPreconditionsMet = (dossier: Dossier, step: DocketStep): boolean =>
  Boolean(findDocketStepKind(step.kind)?.when(reconstructDocketBeforeStep(dossier, step)))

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
const becomesInvalid = (before: Dossier, after: Dossier, step: DocketStep): boolean =>
  [wereStepPreconditionsMet, hasValidReferences].some((holds) => holds(before, step) && !holds(after, step)) ||
  findServedDocumentStep(reconstructDocketBeforeStep(before, step), step)?.id !==
    findServedDocumentStep(reconstructDocketBeforeStep(after, step), step)?.id

/** Lists the steps that would become invalid if the docket's steps were replaced by `steps`. */
export function listInvalidatedSteps(dossier: Dossier, steps: readonly DocketStep[]): DocketStep[] {
  const changed: Dossier = {...dossier, steps: []}
  for (const step of steps) {
    const isChecked = dossier.steps.includes(step) && !findDocketStepKind(step.kind)?.aside && step.kind !== 'revoked'
    if (!isChecked || !becomesInvalid(dossier, changed, step)) changed.steps.push(step)
  }
  return steps.filter((step) => !changed.steps.includes(step))
}

/** Lists these steps and all steps that depend on them, in docket order. */
export function listStepsWithDependents(dossier: Dossier, ids: readonly string[]): DocketStep[] {
  const others = dossier.steps.filter(({id}) => !ids.includes(id))
  const dependents = listInvalidatedSteps(dossier, others)
  return dossier.steps.filter((step) => ids.includes(step.id) || dependents.includes(step))
}
