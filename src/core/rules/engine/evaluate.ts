// Evaluates one subject against one rule on a given date.

import {type Evaluation, findClosestName, type Outcome, type Rule} from '#core/rules'
import {invalid, type Message, Refusal} from '#lib'
import type {Calendar, Day} from '#thai'
import type {Catalogue} from './catalogue.ts'
import {type ConditionEvaluator, getCompiledConditions} from './closures.ts'
import {buildEvaluation, buildRuleNotInForceResult, decideVerdict, mergeVersionEvaluations} from './judge.ts'
import {
  type CandidateRulePeriod,
  findPeriodsInForce,
  listRulePeriods,
  type OfficeDefinedParameterValue,
  type RuleEvaluationInput,
  type RulePeriod,
} from './periods.ts'
import {parseSubjectFacts, validateAsOfDate} from './read-facts.ts'

export type EvaluationRequest = {
  asOf: Day
  facts: unknown
  calendar: Calendar
  /** The parameter values that the office has set. If omitted, the values supplied with Mukda apply. */
  officeParameters?: readonly OfficeDefinedParameterValue[]
}

/**
 * Evaluates a subject's facts against a rule.
 * @throws Refusal for an unknown rule, or for invalid facts with all problems listed
 */
export async function evaluateRule(
  catalogue: Catalogue,
  ruleId: string,
  request: EvaluationRequest,
): Promise<Evaluation> {
  const rule = requireCatalogueRule(catalogue, ruleId)
  const {asOf, calendar, officeParameters = []} = request
  const wrongDay = validateAsOfDate(asOf)
  if (wrongDay) throw invalid([wrongDay])
  const read = parseSubjectFacts(rule.subject, request.facts, asOf)
  if (!read.ok) throw invalid(read.problems)
  return evaluateWithJsonRulesEngine(rule, listRulePeriods(rule, officeParameters), {asOf, calendar, facts: read.facts})
}

/**
 * Returns the rule with this ID.
 * @throws Refusal not-found, which suggests a similar ID if there is one
 */
export function requireCatalogueRule(catalogue: Catalogue, id: string): Rule {
  const rule = catalogue.rules.get(id)
  if (rule) return rule
  const meant = findClosestName(id, [...catalogue.rules.keys()])
  const message: Message = meant
    ? {key: 'rules.input.unknownRuleNear', values: {rule: id, meant}}
    : {key: 'rules.input.unknownRule', values: {rule: id}}
  throw new Refusal('not-found', message, [{field: 'rule', message}])
}

let engine: Promise<typeof import('./engine.ts')> | undefined

/**
 * Evaluates a rule with json-rules-engine, which is imported on the first call. The facts must already be validated.
 */
export const evaluateWithJsonRulesEngine = async (
  rule: Rule,
  periods: readonly RulePeriod[],
  around: RuleEvaluationInput,
): Promise<Evaluation> => {
  engine ??= import('./engine.ts')
  const {runRulesEngine} = await engine
  const candidates = findPeriodsInForce(periods, around)
  const trials = await Promise.all(candidates.map(({period, around}) => runRulesEngine(period.version, around)))
  return combineCandidateResults(rule, candidates, trials)
}

/**
 * Evaluates a rule with its compiled conditions. This is faster than `evaluateWithJsonRulesEngine`, and a test checks
 * that both give the same result.
 */
export function evaluateCompiledRule(
  rule: Rule,
  periods: readonly RulePeriod[],
  situation: RuleEvaluationInput,
): Evaluation {
  const candidates = findPeriodsInForce(periods, situation)
  return combineCandidateResults(
    rule,
    candidates,
    candidates.map(({period}) => getCompiledConditions(period.version)),
  )
}

/** Returns only a rule's outcome. It skips the reasons, which take longer to collect than the outcome itself. */
export function computeRuleOutcome(
  rule: Rule,
  periods: readonly RulePeriod[],
  situation: RuleEvaluationInput,
): Outcome {
  const [only, other] = findPeriodsInForce(periods, situation)
  return (
    only && !other
      ? decideVerdict(only, getCompiledConditions(only.period.version))
      : evaluateCompiledRule(rule, periods, situation)
  ).outcome
}

function combineCandidateResults(
  rule: Rule,
  candidates: readonly CandidateRulePeriod[],
  trials: readonly ConditionEvaluator[],
): Evaluation {
  if (candidates.length === 0) return buildRuleNotInForceResult(rule)
  const evaluations = candidates.map((candidate, place) => buildEvaluation(rule, candidate, trials[place]!))
  return evaluations.length === 1 ? evaluations[0]! : mergeVersionEvaluations(candidates, evaluations, trials)
}
