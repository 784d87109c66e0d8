// Tells a breach of law from what only misses a practice, a goal, or a day or number of the office's own.
import {type Evaluation, fittingSentence, type Outcome, type Rule} from '#core/rules'

/** Whether a result has the outcome `breached` although no law is known to be broken. */
export function isMissed({severity, citation, sentences}: Rule, evaluation: Evaluation): boolean {
  if (evaluation.outcome !== 'breached') return false
  if (severity === 'low' || citation.certainty === 'practice' || citation.certainty === 'doubtful') return true
  return fittingSentence(sentences.breached, evaluation).missed === true
}

/** The name under which people see an outcome: that of its message in `outcome.json` and of its badge. */
export const outcomeName = (outcome: Outcome, missed: unknown): Outcome | 'missed' =>
  outcome === 'breached' && missed ? 'missed' : outcome
