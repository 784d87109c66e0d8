// Determines whether a docket step can be corrected or withdrawn, and which later steps depend on it.

import type {Dossier, Step} from '../docket/dossier.ts'
import {ever} from '../docket/standing.ts'
import type {StepTable} from '../docket/tables.ts'
import {everNamed} from '../inquiry/follow.ts'
import {kindOf} from '../kinds.ts'
import {paperServed} from '../own/own.ts'
import type {Now, StepKind} from '../step/step.ts'
import {withSteps} from '../step/true-day.ts'

/**
 * Whether a step can be withdrawn. A step signed through an approval request must be amended or revoked instead. A
 * revocation cannot be withdrawn: the document must be issued again.
 */
export const mayWithdraw = ({kind, state, decisionId}: Pick<StepTable, 'kind' | 'state' | 'decisionId'>): boolean =>
  state === 'done' && decisionId === null && kind !== 'revoked' && Boolean(kindOf(kind)?.by)

/**
 * Whether a step can be corrected. Text that did not come from a step's form, such as the complainant's own message,
 * cannot. A joining must be withdrawn and redone.
 */
export const mayCorrect = (row: StepTable): boolean =>
  mayWithdraw(row) && row.kind !== 'joined' && (row.typed !== null || !['note', 'added'].includes(row.kind))

/**
 * Whether the files of this type of step may be deleted. Files from a committee or the complainant may be evidence, so
 * they never are.
 */
export const mayDeleteFiles = ({by, aside}: StepKind): boolean => by === 'edit' && !aside

/** Reconstructs the docket as it was just before this step. */
export function asBefore<D extends Dossier>(dossier: D, step: Omit<Step, 'details'>): D & Now {
  const earlier = dossier.steps.filter(({place}) => (place ?? 0) < (step.place ?? 0))
  const isAboutHim = kindOf(step.kind)?.about === 'accused'
  const since = {steps: dossier.steps.slice(earlier.length), proposed: []}
  const accused = dossier.accused.map((who) => ({
    ...who,
    ...ever({...since, who}, 'post-stated', 'accused-moved')[0]?.details.before,
  }))
  return {
    ...withSteps(dossier, earlier),
    accused,
    bars: dossier.bars.filter(({recordedAt, liftedReason}) => recordedAt < step.recordedAt || liftedReason !== null),
    who: accused.find(({id}) => isAboutHim && id === step.accusedId) ?? null,
    today: step.onDay,
  }
}

export const wasPossible = (dossier: Dossier, step: Step): boolean =>
  Boolean(kindOf(step.kind)?.when(asBefore(dossier, step)))

/** Whether all steps and committee members that this step refers to exist in the docket. */
function findsNamed({steps}: Dossier, {details}: Step): boolean {
  const known: unknown[] = [null, ...steps.map(({id}) => id), ...everNamed({steps}).map(({key}) => key)]
  return Object.entries(details)
    .filter(([name]) => name.endsWith('StepId') || name === 'memberKey' || name === 'present')
    .every(([, named]) => [named].flat().every((each) => known.includes(each)))
}

/**
 * Whether a change to the docket invalidates a step. That includes a record of service that would now point to an
 * earlier document, which the accused could then read without having been served.
 */
const losesGround = (before: Dossier, after: Dossier, step: Step): boolean =>
  [wasPossible, findsNamed].some((holds) => holds(before, step) && !holds(after, step)) ||
  paperServed(asBefore(before, step), step)?.id !== paperServed(asBefore(after, step), step)?.id

/** Lists the steps that would become invalid if the docket's steps were replaced by `steps`. */
export function leftWithoutGround(dossier: Dossier, steps: readonly Step[]): Step[] {
  const changed: Dossier = {...dossier, steps: []}
  for (const step of steps) {
    const isChecked = dossier.steps.includes(step) && !kindOf(step.kind)?.aside && step.kind !== 'revoked'
    if (!isChecked || !losesGround(dossier, changed, step)) changed.steps.push(step)
  }
  return steps.filter((step) => !changed.steps.includes(step))
}

/** Lists these steps and all steps that depend on them, in docket order. */
export function withDependents(dossier: Dossier, ids: readonly string[]): Step[] {
  const others = dossier.steps.filter(({id}) => !ids.includes(id))
  const dependents = leftWithoutGround(dossier, others)
  return dossier.steps.filter((step) => ids.includes(step.id) || dependents.includes(step))
}
