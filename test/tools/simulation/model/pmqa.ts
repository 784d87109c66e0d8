// The deadline and the score of the PMQA self-assessment (facts PM-02, PM-05 and PM-08).
import {dayInFiscalYear} from './days.ts'
import type {ExpectedLegalDuty} from './records.ts'

export const buildPmqaSubmissionDuty = (year: number): ExpectedLegalDuty => ({
  rule: 'public-sector-development/pmqa-submitted',
  dueOn: dayInFiscalYear(year + 1, '10-31'),
})

/** The answer to one PMQA item. `met` has the item's four check points: one basic, two advanced and one significant. */
export type ModelPmqaAnswer = {code: string; met: [boolean, boolean, boolean, boolean]}

export type ModelPmqaAssessment = {
  isListConfirmed: boolean
  answers: ModelPmqaAnswer[]
  typedScore?: number
  assessorScore?: number
}

function scoreItem({met: [basic, first, second, significant]}: ModelPmqaAnswer): number {
  if (!basic) return 0
  return 300 + 50 * (Number(first) + Number(second)) + (first && second && significant ? 100 : 0)
}

const mean = (scores: number[]) => scores.reduce((sum, score) => sum + score) / scores.length

/** Returns the overall score, or null while the year has none. */
export function expectedPmqaScore({
  isListConfirmed,
  answers,
  typedScore,
  assessorScore,
}: ModelPmqaAssessment): number | null {
  const categories = [...Map.groupBy(answers, ({code}) => code[0]).values()]
  const computed = isListConfirmed ? mean(categories.map((items) => mean(items.map(scoreItem)))) : null
  return assessorScore ?? typedScore ?? computed
}

/**
 * Returns the outcome that each PMQA compliance rule should have, assuming that the assessment is complete and was
 * submitted.
 */
export function expectedPmqaOutcomes(assessment: ModelPmqaAssessment) {
  const score = expectedPmqaScore(assessment)
  const isComputed = assessment.isListConfirmed && !assessment.typedScore && !assessment.assessorScore
  return {
    'pmqa-answers-complete': 'met',
    'pmqa-first-target': score === null ? 'undecided' : score >= 300 ? 'met' : 'breached',
    ...(isComputed && {'pmqa-score-from-gates': 'met'}),
  }
}
