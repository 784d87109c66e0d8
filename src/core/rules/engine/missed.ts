// Distinguishes a breach of law from missing only a practice, a goal, or a deadline or number that the office set.
import {type Evaluation, fittingSentence, type Outcome, type Rule} from '#core/rules'

/** Whether a result has the outcome `breached` although no law is known to be broken. */
export function isMissed(
  {severity, citation, sentences}: Rule,
  evaluation: Pick<Evaluation, 'outcome' | 'reasons'>,
): boolean {
  if (evaluation.outcome !== 'breached') return false
  if (severity === 'low' || citation.certainty === 'practice' || citation.certainty === 'doubtful') return true
  return fittingSentence(sentences.breached, evaluation).missed === true
}

/** The name under which people see an outcome: that of its message in `outcome.json` and of its badge. */
export const outcomeName = (outcome: Outcome, missed: unknown): Outcome | 'missed' =>
  outcome === 'breached' && missed ? 'missed' : outcome
