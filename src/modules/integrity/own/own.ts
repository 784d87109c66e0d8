// Determines which parts of a docket an accused may read: the documents served on them and their own statements.
import type {DocketStepName} from '../docket/details.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {type AccusedProceedings, listStepsApplyingToAccused} from '../docket/state.ts'

export const ownCasesPath = '/integrity/own'

/**
 * Maps each type of step that records delivering a document to the accused to the type of step that issued the
 * document, such as 'charge-served' to 'charged'.
 */
const servedDocumentKinds = {
  'order-served': 'inquiry-ordered',
  'charge-served': 'charged',
  'penalty-served': 'penalty-ordered',
} as const satisfies {[K in DocketStepName]?: DocketStepName}

export const documentDeliveryStepNames = Object.keys(servedDocumentKinds) as (keyof typeof servedDocumentKinds)[]

/**
 * Given a step that records delivering a document to the accused, finds the earlier step that issued that document.
 * Returns undefined for any other type of step.
 */
export const findServedDocumentStep = (before: AccusedProceedings, {kind}: DocketStep): DocketStep | undefined =>
  listStepsApplyingToAccused(before).findLast(
    (step) => step.kind === servedDocumentKinds[kind as keyof typeof servedDocumentKinds],
  )

const isServiceOnAccused = (
  step: DocketStep,
  {who}: AccusedProceedings,
): step is DocketStep<keyof typeof servedDocumentKinds> =>
  step.kind in servedDocumentKinds && step.accusedId === who?.id

export const hasAccusedBeenServed = (whose: AccusedProceedings): boolean =>
  whose.steps.some((step) => isServiceOnAccused(step, whose))

/**
 * A step of a disciplinary case that the accused may see. If `shows` is 'paper', the accused can read the step's
 * document. If it is 'outcome', they see only the result, because the document discusses other people's statements.
 */
export type AccusedVisibleStep = {step: DocketStep; shows: 'paper' | 'outcome'}

/**
 * Lists the steps that the accused may see, in chronological order. The list is empty until a document has been served
 * on the accused.
 */
export function listStepsVisibleToAccused(whose: AccusedProceedings): AccusedVisibleStep[] {
  if (!hasAccusedBeenServed(whose)) return []
  const steps = listStepsApplyingToAccused(whose)
  const served = new Set(
    steps.flatMap((step, at) =>
      isServiceOnAccused(step, whose)
        ? (findServedDocumentStep({...whose, steps: steps.slice(0, at)}, step) ?? [])
        : [],
    ),
  )
  const isDecidedAfter = (at: number) =>
    steps.slice(at).some(({kind}) => kind === 'penalty-served' || kind === 'discharged')

  const isResumedAfter = (at: number) =>
    steps.slice(at).find(({kind}) => kind === 'inquiry-resumed' || kind === 'inquiry-ordered')?.kind ===
    'inquiry-resumed'

  function shows(step: DocketStep, at: number): AccusedVisibleStep['shows'] | false {
    const isAboutAccused = step.accusedId === whose.who?.id
    switch (step.kind) {
      case 'members-changed':
        return (
          served.has(
            whose.steps
              .slice(0, whose.steps.indexOf(step))
              .findLast(({kind}) => kind === 'inquiry-ordered') as DocketStep,
          ) && 'paper'
        )
      case 'amended':
        return (
          steps.some((each, place) => each.id === step.details.paperStepId && shows(each, place) === 'paper') && 'paper'
        )
      case 'statement':
        return isAboutAccused && step.details.of === 'accused' && 'paper'
      case 'heard':
        return isAboutAccused && 'paper'
      case 'penalty-cancelled':
        return isAboutAccused && [...served].some(({id}) => id === step.details.penaltyStepId) && 'paper'
      case 'inquiry-reported':
        return isDecidedAfter(at) && !isResumedAfter(at) && 'outcome'
      case 'discharged':
      case 'appeal-decided':
        return isAboutAccused && 'outcome'
      default:
        return served.has(step) && 'paper'
    }
  }
  return steps.flatMap((step, at) => {
    const shown = shows(step, at)
    return shown ? {step, shows: shown} : []
  })
}
