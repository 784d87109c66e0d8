// Lists the deadlines in an official's probation (each evaluation, and the order on the result), so that the compliance
// rule checks each deadline separately.
import type {Facts, Occurrence, RuleParametersAndEvaluator} from '#core/rules'
import type {Day} from '#thai'
import type {Probation, ProbationEvaluation} from './history.ts'
import {countRequiredEvaluations, evaluationStages} from './probation.ts'

const stageNames = {
  initial: '',
  extension: 'ขยายเวลาครั้งที่ 1',
  'second-extension': 'ขยายเวลาครั้งที่ 2',
  result: 'คำสั่งผลการทดลอง',
}

type Stage = keyof typeof stageNames

/**
 * Builds the key that identifies a probation stage in compliance results, such as `1-extension`. The first stage of the
 * first probation has the key ''. Earlier releases stored only one result, under that key.
 */
export const probationStageKey = (index: number, stage: Stage): string =>
  index === 0 && stage === 'initial' ? '' : `${index + 1}-${stage}`

export const isProbationResultKey = (key: string): boolean => key.endsWith('-result')

function evaluationFacts(evaluation: ProbationEvaluation | undefined, hasPassed: boolean): Facts {
  // If an order says that the official passed probation, assume that the evaluations took place, and treat their dates
  // as unknown rather than missed.
  if (!evaluation && hasPassed) return {}
  if (evaluation?.evaluatedOn === null) return {probationRecordedOn: evaluation.recordedOn}
  return {probationStepOn: evaluation?.evaluatedOn ?? null}
}

/**
 * Lists the evaluations and result orders that an official's probations require. `leftOn` is the date on which the
 * official left the service.
 */
export const listRequiredProbationSteps = (
  probations: readonly Probation[],
  law: RuleParametersAndEvaluator,
  leftOn: Day | null,
): Occurrence[] =>
  probations.flatMap(({since, extensions, evaluations, decidedOn, hasPassed, closedOn}, index) => {
    const endedOn = closedOn ?? leftOn
    const required = countRequiredEvaluations(law, since)
    const step = (stage: Stage, facts: Facts): Occurrence => ({
      key: probationStageKey(index, stage),
      name: stageNames[stage],
      facts: {onProbationSince: since, probationEvaluations: evaluations.length, probationStage: stage, ...facts},
      hasLapsed: endedOn !== null,
    })
    const steps = evaluationStages
      .slice(0, extensions + 1)
      .map((stage, extension) => step(stage, evaluationFacts(evaluations[required + extension - 1], hasPassed)))
    const awaitsOrder = closedOn === null && evaluations.length >= required + extensions
    if (decidedOn || awaitsOrder) steps.push(step('result', {probationStepOn: decidedOn}))
    if (endedOn === null || hasPassed) return steps
    // If a probation ended early, steps that were not yet due are no longer required.
    return steps.filter(({facts}) => facts.probationStepOn !== null || (law.dueOn(facts) ?? endedOn) < endedOn)
  })

/**
 * Returns the date on which a probation step was taken. If that date is unknown or the step can no longer be taken,
 * returns its deadline. Returns null if the step is still to be taken.
 */
export function findProbationStepEndDate({facts, hasLapsed}: Occurrence, law: RuleParametersAndEvaluator): Day | null {
  if (typeof facts.probationStepOn === 'string') return facts.probationStepOn
  return facts.probationStepOn === null && !hasLapsed ? null : law.dueOn(facts)
}
