// Decides whether a failed compliance rule means that a law was broken. The office may instead have missed only a good
// practice, a goal, or a limit that it set itself.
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

/**
 * Whether a `breached` result only falls short of good practice, with no law known to be broken. This is so, for
 * example, if the rule has low severity or its legal basis is doubtful.
 */
export function isBreachWithoutLegalViolation(rule: Rule, evaluation: Breach): boolean {
  if (evaluation.outcome !== 'breached') return false
  const {severity, citation, sentences} = rule
  if (severity === 'low' || citation.certainty === 'practice' || citation.certainty === 'doubtful') return true
  const isMarked = selectRuleSentence(sentences.breached, evaluation).missed === true
  const version = citation.numbers && rule.versions.find(({from}) => from === evaluation.version)
  if (!version) return isMarked
  const own = listUnconfirmedRuleParameters(rule, version)
  if (own.length > 0) return isMarked || failsOnlyByParameters(own, version, evaluation)
  // Rule parameters that were not verified against the law, such as a number of days, ship as editable settings. Check
  // whether the rule's citation now lists a verified value for every one of them.
  const settings = rule.file.versions.flatMap((each) => each.settings)
  const isFound = settings.length > 0 && settings.every((name) => citation.numbers?.[name])
  return isMarked && (isLegalBasisUnconfirmed(citation.certainty) || !isFound)
}

/** Lists the parameters of a rule version whose values are not among those confirmed in the cited legal text. */
export const listUnconfirmedRuleParameters = ({citation}: Rule, {parameters}: RuleVersion): string[] =>
  Object.keys(parameters).filter((name) => citation.numbers?.[name]?.includes(Number(parameters[name])) === false)

/**
 * Whether a rule is breached only because of the parameters listed in `own`. These are numbers, such as a time limit,
 * that are not confirmed to come from the law.
 */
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
  // Whether the law might still allow time to meet this condition. A condition with no time limit of its own is
  // breached only once the rule's overall deadline passes. If that deadline uses a number that is not confirmed by a
  // legal text, the failure may not break the law.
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
