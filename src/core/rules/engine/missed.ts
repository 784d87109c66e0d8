// Distinguishes a breach of law from missing only a practice, a goal, or a deadline or number that the office set.
import {
  type Evaluation,
  evaluateConditionWithPredicate,
  isLegalBasisUnconfirmed,
  listRuleComparisons,
  type Outcome,
  type Rule,
  type RuleComparison,
  type RuleVersion,
  selectRuleSentence,
} from '#core/rules'

type Breach = Pick<Evaluation, 'outcome' | 'version' | 'reasons'>

/** Whether a result has the outcome `breached` although no law is known to be broken. */
export function isBreachWithoutLegalViolation(rule: Rule, evaluation: Breach): boolean {
  if (evaluation.outcome !== 'breached') return false
  const {severity, citation, sentences} = rule
  if (severity === 'low' || citation.certainty === 'practice' || citation.certainty === 'doubtful') return true
  const isMarked = selectRuleSentence(sentences.breached, evaluation).missed === true
  const version = citation.numbers && rule.versions.find(({from}) => from === evaluation.version)
  if (!version) return isMarked
  const own = listUnconfirmedRuleParameters(rule, version)
  if (own.length > 0) return isMarked || failsOnlyByParameters(own, version, evaluation)
  // A number in a rule, such as a count of days, is shipped as an editable setting while it is unverified. Check
  // whether all such numbers have since been verified against the legal text.
  const settings = rule.file.versions.flatMap((each) => each.settings)
  const isFound = settings.length > 0 && settings.every((name) => citation.numbers?.[name])
  return isMarked && (isLegalBasisUnconfirmed(citation.certainty) || !isFound)
}

/** Lists the parameters of a rule version whose values are not among those confirmed in the cited legal text. */
export const listUnconfirmedRuleParameters = ({citation}: Rule, {parameters}: RuleVersion): string[] =>
  Object.keys(parameters).filter((name) => citation.numbers?.[name]?.includes(Number(parameters[name])) === false)

/** Whether the breach would disappear if the unconfirmed parameters named in `own` were not binding. */
function failsOnlyByParameters(
  own: string[],
  {applies, requires, dueOn, parameters}: RuleVersion,
  {reasons}: Breach,
): boolean {
  const numbersIn = (part: object) =>
    Object.keys(parameters).filter((name) => JSON.stringify(part).includes(`:"${name}"`))
  const usesOwn = (part: object) => numbersIn(part).some((name) => own.includes(name))
  const leaves = [applies ?? [], requires].flat().flatMap(listRuleComparisons)
  const passes = (leaf: RuleComparison) => reasons[leaves.indexOf(leaf)]?.holds !== false
  // A failed comparison that contains no time limit counts as a breach only because the rule's overall deadline has
  // passed. If that deadline rests on an unconfirmed number, the failure is not known to break the law.
  const mayWait = (leaf: RuleComparison) =>
    usesOwn(dueOn) && !numbersIn(leaf).some((name) => numbersIn(dueOn).includes(name))
  if (applies && !evaluateConditionWithPredicate(applies, (leaf) => passes(leaf) && !usesOwn(leaf))) return true
  return evaluateConditionWithPredicate(requires, (leaf) => passes(leaf) || usesOwn(leaf) || mayWait(leaf))
}

/**
 * Returns the outcome as displayed, which selects its badge and its message in `outcome.json`. A breach that breaks no
 * law is shown as 'missed'.
 */
export const toDisplayedOutcome = (outcome: Outcome, missed: unknown): Outcome | 'missed' =>
  outcome === 'breached' && missed ? 'missed' : outcome
