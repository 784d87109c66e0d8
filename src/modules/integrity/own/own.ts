// What an accused may read: what was served on him, and what he said himself.
import type {StepName} from '../docket/details.ts'
import type {Step} from '../docket/dossier.ts'
import {stepsOf, type Whose} from '../docket/standing.ts'

export const ownPath = '/integrity/own'

/** A step of service, and the kind of paper that it hands over. */
const serves = {
  'order-served': 'inquiry-ordered',
  'charge-served': 'charged',
  'penalty-served': 'penalty-ordered',
} as const satisfies {[K in StepName]?: StepName}

export const services = Object.keys(serves) as (keyof typeof serves)[]

/** The paper that a step hands over, among the steps before it; undefined unless it is one of service. */
export const paperServed = (before: Whose, {kind}: Step): Step | undefined =>
  stepsOf(before).findLast((step) => step.kind === serves[kind as keyof typeof serves])

const isService = (step: Step, {who}: Whose): step is Step<keyof typeof serves> =>
  step.kind in serves && step.accusedId === who?.id

export const isServed = (whose: Whose): boolean => whose.steps.some((step) => isService(step, whose))

/** `paper`: he reads its paper. `outcome`: he learns only how it ended, as its paper weighs what others said. */
export type Own = {step: Step; shows: 'paper' | 'outcome'}

/** In the order in which it was done. Nothing before the first service. */
export function ownSteps(whose: Whose): Own[] {
  if (!isServed(whose)) return []
  const steps = stepsOf(whose)
  const served = new Set(
    steps.flatMap((step, at) =>
      isService(step, whose) ? (paperServed({...whose, steps: steps.slice(0, at)}, step) ?? []) : [],
    ),
  )
  const isDecidedAfter = (at: number) =>
    steps.slice(at).some(({kind}) => kind === 'penalty-served' || kind === 'discharged')

  const isResumedAfter = (at: number) =>
    steps.slice(at).find(({kind}) => kind === 'inquiry-resumed' || kind === 'inquiry-ordered')?.kind ===
    'inquiry-resumed'

  function shows(step: Step, at: number): Own['shows'] | false {
    const isHis = step.accusedId === whose.who?.id
    switch (step.kind) {
      case 'members-changed':
        return (
          served.has(
            whose.steps.slice(0, whose.steps.indexOf(step)).findLast(({kind}) => kind === 'inquiry-ordered') as Step,
          ) && 'paper'
        )
      case 'amended':
        return (
          steps.some((each, place) => each.id === step.details.paperStepId && shows(each, place) === 'paper') && 'paper'
        )
      case 'statement':
        return isHis && step.details.of === 'accused' && 'paper'
      case 'heard':
        return isHis && 'paper'
      case 'penalty-cancelled':
        return isHis && [...served].some(({id}) => id === step.details.penaltyStepId) && 'paper'
      case 'inquiry-reported':
        return isDecidedAfter(at) && !isResumedAfter(at) && 'outcome'
      case 'discharged':
      case 'appeal-decided':
        return isHis && 'outcome'
      default:
        return served.has(step) && 'paper'
    }
  }
  return steps.flatMap((step, at) => {
    const shown = shows(step, at)
    return shown ? {step, shows: shown} : []
  })
}
