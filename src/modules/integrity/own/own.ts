// Determines which parts of a docket an accused may read: the documents served on them and their own statements.
import type {StepName} from '../docket/details.ts'
import type {Step} from '../docket/dossier.ts'
import {stepsOf, type Whose} from '../docket/standing.ts'

export const ownPath = '/integrity/own'

/** Maps each kind of service step to the kind of step whose document it delivers. */
const serves = {
  'order-served': 'inquiry-ordered',
  'charge-served': 'charged',
  'penalty-served': 'penalty-ordered',
} as const satisfies {[K in StepName]?: StepName}

export const services = Object.keys(serves) as (keyof typeof serves)[]

/**
 * Finds the earlier step whose document a service step delivers. Returns undefined if the step is not a service step.
 */
export const paperServed = (before: Whose, {kind}: Step): Step | undefined =>
  stepsOf(before).findLast((step) => step.kind === serves[kind as keyof typeof serves])

const isService = (step: Step, {who}: Whose): step is Step<keyof typeof serves> =>
  step.kind in serves && step.accusedId === who?.id

export const isServed = (whose: Whose): boolean => whose.steps.some((step) => isService(step, whose))

/**
 * A step that the accused may see. With `paper` the accused can read its document; with `outcome` only the result,
 * because the document weighs other people's statements.
 */
export type Own = {step: Step; shows: 'paper' | 'outcome'}

/**
 * Lists the steps that the accused may see, in chronological order. The list is empty until a document has been served
 * on the accused.
 */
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
