// Derives a compliance result from a rule's evaluated conditions: the outcome (such as met or breached), the deadline
// and the reasons.

import {
  type Evaluation,
  type EvaluationReason,
  isFactReference,
  listReferencedFacts,
  listRuleComparisons,
  type MissingRuleData,
  type Outcome,
  type Rule,
  type RuleComparison,
  type RuleCondition,
  type RuleVersion,
} from '#core/rules'
import {type Calendar, type Day, yearOf} from '#thai'
import {type ConditionEvaluator, type EvaluationContext, getCompiledConditions} from './closures.ts'
import {type CandidateRulePeriod, resolveConditionalRuleDate} from './periods.ts'

export type RuleVerdict = {outcome: Outcome; dueOn: Day | null; nextOn: Day | null}

export const noMissingRuleData: MissingRuleData = {facts: [], holidayYears: []}

/**
 * Decides the outcome of one rule version for a record. If the `applies` condition is false, the outcome is
 * 'not-applicable', even if other data is missing. An unfulfilled duty is 'due' up to and including its deadline,
 * unless the `tooLateWhen` condition shows that it can no longer be fulfilled.
 */
export function decideVerdict(
  {period: {version}, around}: CandidateRulePeriod,
  evaluator: ConditionEvaluator,
): RuleVerdict {
  const applies = version.applies ? evaluator.holds(version.applies, around) : true
  if (applies === false) return {outcome: 'not-applicable', dueOn: null, nextOn: null}
  const due = resolveConditionalRuleDate(version.dueOn, version, evaluator, around)
  const verdict = (outcome: Outcome, nextOn: Day | null = null): RuleVerdict => ({outcome, dueOn: due ?? null, nextOn})
  if (applies === undefined) return verdict('undecided')
  const requires = evaluator.holds(version.requires, around)
  if (requires) return verdict('met', resolveConditionalRuleDate(version.nextOn, version, evaluator, around) ?? null)
  if (requires === undefined) return verdict('undecided')
  const tooLate = version.tooLateWhen ? evaluator.holds(version.tooLateWhen, around) : false
  if (tooLate || due === null || (due !== undefined && due < around.asOf)) return verdict('breached')
  return verdict(due === undefined || tooLate === undefined ? 'undecided' : 'due')
}

/** Builds the 'not-applicable' result for a rule that was not in force on the relevant date. */
export const buildRuleNotInForceResult = (rule: Rule): Evaluation => ({
  rule: rule.id,
  version: null,
  fingerprint: null,
  outcome: 'not-applicable',
  dueOn: null,
  nextOn: null,
  parameters: {},
  reasons: [],
  missing: noMissingRuleData,
})

/** Builds the full evaluation for one candidate version of a rule: its outcome, reasons and missing facts. */
export function buildEvaluation(rule: Rule, candidate: CandidateRulePeriod, evaluator: ConditionEvaluator): Evaluation {
  const {period, around} = candidate
  const verdict = decideVerdict(candidate, evaluator)
  return {
    rule: rule.id,
    version: period.version.from,
    fingerprint: period.fingerprint,
    ...verdict,
    parameters: period.parameters,
    reasons: collectVerdictReasons(candidate, evaluator),
    missing: verdict.outcome === 'undecided' ? findMissingData(period.version, evaluator, around) : noMissingRuleData,
  }
}

export const collectVerdictReasons = (
  {period: {version}, around}: CandidateRulePeriod,
  evaluator: ConditionEvaluator,
): EvaluationReason[] =>
  decisiveConditions(version, evaluator, around).flatMap((condition) => evaluator.reasons(condition, around))

/** Lists the conditions that the outcome depends on. Conditions after the one that decides the outcome are left out. */
function decisiveConditions(
  version: RuleVersion,
  evaluator: ConditionEvaluator,
  context: EvaluationContext,
): RuleCondition[] {
  const first = version.applies ? [version.applies] : []
  if (version.applies && evaluator.holds(version.applies, context) === false) return first
  const unfulfilled = evaluator.holds(version.requires, context) === false
  const later = [...version.dueOn.map((step) => step.when), version.tooLateWhen]
  return [...first, version.requires, ...(unfulfilled ? later.filter((one): one is RuleCondition => one != null) : [])]
}

/**
 * Finds why a rule cannot be evaluated yet. Returns the facts that are not recorded, and the years that have no holiday
 * table.
 */
function findMissingData(
  version: RuleVersion,
  evaluator: ConditionEvaluator,
  context: EvaluationContext,
): MissingRuleData {
  const leaves = listUndecidedComparisons(version, evaluator, context)
  const days = version.dueOn.map((step) => step.day)
  const years = new Set<number>()
  const watching = {...context, calendar: trackUncoveredYears(context.calendar, years)}
  for (const reference of [...leaves, ...leaves.map((leaf) => leaf.value).filter(isFactReference), ...days])
    getCompiledConditions(version).value(reference, watching)
  const facts = [...leaves, ...days].flatMap((reference) => listReferencedFacts(reference, version.terms))
  return {
    facts: filterUnrecordedFacts([...facts, ...(version.onDay ? [version.onDay] : [])], context),
    holidayYears: [...years].sort(),
  }
}

function listUndecidedComparisons(
  version: RuleVersion,
  evaluator: ConditionEvaluator,
  context: EvaluationContext,
): RuleComparison[] {
  return decisiveConditions(version, evaluator, context).flatMap((condition) => {
    const reasons = evaluator.reasons(condition, context)
    return listRuleComparisons(condition).filter((_, place) => reasons[place]?.holds === null)
  })
}

const filterUnrecordedFacts = (names: string[], {facts}: EvaluationContext): string[] =>
  [...new Set(names)].filter((name) => name !== 'asOf' && facts[name] === undefined)

/** Wraps a calendar so that every queried year without a holiday table is added to `years`. */
const trackUncoveredYears = (calendar: Calendar, years: Set<number>): Calendar => ({
  holiday: (day) => calendar.holiday(day),
  covers(day) {
    const covered = calendar.covers(day)
    if (!covered) years.add(yearOf(day))
    return covered
  },
})

/**
 * Combines the evaluations of several versions of a rule, when the date that decides which version applies is not
 * recorded. If all versions give the same outcome, that outcome is returned. Otherwise the result is 'undecided'.
 */
export function mergeVersionEvaluations(
  candidates: readonly CandidateRulePeriod[],
  evaluations: readonly Evaluation[],
  evaluators: readonly ConditionEvaluator[],
): Evaluation {
  const first = evaluations[0]!
  if (evaluations.every((one) => one.outcome === first.outcome)) return first
  const missing = candidates.map(({period, around}, place) =>
    findMissingData(period.version, evaluators[place]!, around),
  )
  const facts = [...new Set(missing.flatMap((one) => one.facts))]
  const holidayYears = [...new Set(missing.flatMap((one) => one.holidayYears))]
  return {...first, outcome: 'undecided', dueOn: null, nextOn: null, missing: {facts, holidayYears}}
}
