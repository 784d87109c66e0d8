// A step that is recorded after its day is judged as the docket and the calendar stood then.
import type {Day} from '#thai'
import type {Dossier, Step} from '../docket/dossier.ts'
import {standingOf} from '../docket/standing.ts'
import {kindOf} from '../kinds.ts'
import * as ask from './ask.ts'
import type {Now, StepKind} from './step.ts'

/** The docket as it would stand with only these steps. */
export function withSteps<D extends Dossier>(dossier: D, steps: Step[]): D {
  const partial = {...dossier, steps, proposed: []}
  return {...partial, docket: {...dossier.docket, ...standingOf(partial)}}
}

/** The day up to which the proceedings are recorded. What has lapsed since may have been done in time on paper. */
export function recordedUntil({steps, today}: Pick<Now, 'steps' | 'today'>): Day {
  const days = steps.flatMap(({kind, onDay}) => (kindOf(kind)?.aside || onDay > today ? [] : onDay))
  return days.sort().at(-1) ?? today
}

/** Undefined unless it lies between the receipt and today. */
export function typedDay({docket, today}: Now, typed: unknown): Day | undefined {
  const {data: day} = ask.day().schema.safeParse(typed)
  return day && docket.receivedOn <= day && day <= today ? day : undefined
}

/** A signed paper can be no older than the step that made it possible. */
export function earliestDay(kind: StepKind, now: Now): Day | undefined {
  if (!kind.signed) return kind.earliest?.(now)
  const {receivedOn} = now.docket
  const days = [...new Set([receivedOn, ...now.steps.map(({onDay}) => onDay)])]
    .filter((day) => day >= receivedOn)
    .sort()
  const until = (day: Day) => now.steps.filter(({onDay}) => onDay <= day)
  return days[days.findLastIndex((day) => !kind.when(withSteps(now, until(day)))) + 1]
}
