// Supports backdated steps, which are validated against the docket and its deadlines as they were on the step's actual
// date.
import type {Day} from '#thai'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {deriveDocketColumns} from '../docket/state.ts'
import * as ask from './ask.ts'
import type {DocketSnapshot, StepKind, StepKindFinder} from './step.ts'

/** Returns a copy of the docket with only these steps, and with its status recalculated from them. */
export function rebuildDossierWithSteps<D extends Dossier>(dossier: D, steps: DocketStep[]): D {
  const partial = {...dossier, steps, proposed: []}
  return {...partial, docket: {...dossier.docket, ...deriveDocketColumns(partial)}}
}

/**
 * Returns the date of a docket's latest procedural step. A step whose deadline passed after this date can still be
 * recorded, because staff may have done it on time without entering it yet.
 */
export function getLatestStepDate(
  kindOf: StepKindFinder,
  {steps, today}: Pick<DocketSnapshot, 'steps' | 'today'>,
): Day {
  const days = steps.flatMap(({kind, onDay}) => (kindOf(kind)?.aside || onDay > today ? [] : onDay))
  return days.sort().at(-1) ?? today
}

/** Parses the date entered for a step. Returns undefined unless it lies between the complaint's receipt and today. */
export function parseStepDate({docket, today}: DocketSnapshot, typed: unknown): Day | undefined {
  const {data: day} = ask.dateQuestion().schema.safeParse(typed)
  return day && docket.receivedOn <= day && day <= today ? day : undefined
}

/** Returns the earliest date that a step may have. A signed step cannot predate the step that made it possible. */
export function getEarliestStepDate(kind: StepKind, now: DocketSnapshot): Day | undefined {
  if (!kind.signed) return kind.earliest?.(now)
  const {receivedOn} = now.docket
  const days = [...new Set([receivedOn, ...now.steps.map(({onDay}) => onDay)])]
    .filter((day) => day >= receivedOn)
    .sort()
  const until = (day: Day) => now.steps.filter(({onDay}) => onDay <= day)
  return days[days.findLastIndex((day) => !kind.when(rebuildDossierWithSteps(now, until(day)))) + 1]
}
