// Whether a step may be corrected or withdrawn, and which later steps rest on it.

import type {Dossier, Step} from '../docket/dossier.ts'
import {ever} from '../docket/standing.ts'
import type {StepTable} from '../docket/tables.ts'
import {everNamed} from '../inquiry/follow.ts'
import {kindOf} from '../kinds.ts'
import {paperServed} from '../own/own.ts'
import type {Now, StepKind} from '../step/step.ts'
import {withSteps} from '../step/true-day.ts'

/** What was signed in the program is put right by a further paper. A revoked paper is not revived, but issued again. */
export const mayWithdraw = ({kind, state, decisionId}: Pick<StepTable, 'kind' | 'state' | 'decisionId'>): boolean =>
  state === 'done' && decisionId === null && kind !== 'revoked' && Boolean(kindOf(kind)?.by)

/** Words that came through no step's form, such as the complainant's own, are not rewritten. A joining is done again. */
export const mayCorrect = (row: StepTable): boolean =>
  mayWithdraw(row) && row.kind !== 'joined' && (row.typed !== null || !['note', 'added'].includes(row.kind))

/** What a committee has gathered or the complainant has sent may be evidence, so its files are never deleted. */
export const mayDeleteFiles = ({by, aside}: StepKind): boolean => by === 'edit' && !aside

/** The docket as this step found it. */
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

/** Whether the steps and members that it names are there. */
function findsNamed({steps}: Dossier, {details}: Step): boolean {
  const known: unknown[] = [null, ...steps.map(({id}) => id), ...everNamed({steps}).map(({key}) => key)]
  return Object.entries(details)
    .filter(([name]) => name.endsWith('StepId') || name === 'memberKey' || name === 'present')
    .every(([, named]) => [named].flat().every((each) => known.includes(each)))
}

/** A service must not pass to an earlier paper, which the accused could then read without having been handed it. */
const losesGround = (before: Dossier, after: Dossier, step: Step): boolean =>
  [wasPossible, findsNamed].some((holds) => holds(before, step) && !holds(after, step)) ||
  paperServed(asBefore(before, step), step)?.id !== paperServed(asBefore(after, step), step)?.id

/** Those of `steps` that could not have been taken, had the docket held these in place of its own. */
export function leftWithoutGround(dossier: Dossier, steps: readonly Step[]): Step[] {
  const changed: Dossier = {...dossier, steps: []}
  for (const step of steps) {
    const isChecked = dossier.steps.includes(step) && !kindOf(step.kind)?.aside && step.kind !== 'revoked'
    if (!isChecked || !losesGround(dossier, changed, step)) changed.steps.push(step)
  }
  return steps.filter((step) => !changed.steps.includes(step))
}

/** These steps and all that rest on them, in their order. */
export function withDependents(dossier: Dossier, ids: readonly string[]): Step[] {
  const others = dossier.steps.filter(({id}) => !ids.includes(id))
  const dependents = leftWithoutGround(dossier, others)
  return dossier.steps.filter((step) => ids.includes(step.id) || dependents.includes(step))
}
