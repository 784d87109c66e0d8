// Extends json-rules-engine so that a condition can be true, false or unknown. One run treats each comparison on
// missing data as false, and a second run treats it as true. If the two runs disagree, the result is unknown.
import {Engine, type TopLevelCondition, type TopLevelConditionResult} from 'json-rules-engine'
import {
  type EvaluationReason,
  type FactReference,
  type FactValue,
  isFactReference,
  isParameterReference,
  listRuleComparisons,
  listVersionConditions,
  type Operand,
  type RecordedFactValue,
  type RuleCondition,
  type RuleVersion,
} from '#core/rules'
import {type ConditionEvaluator, type EvaluationContext, getCompiledConditions} from './closures.ts'
import {buildComparator, ruleOperators} from './operators.ts'

/**
 * A json-rules-engine instance in which comparisons on missing data are either all true or all false. `around` is the
 * input of the current run. `metUnknown` says whether that run encountered missing data.
 */
type TwoValuedEngine = {engine: Engine; around: EvaluationContext | null; metUnknown: boolean}
type EnginePair = {
  conditions: RuleCondition[]
  asFalse: TwoValuedEngine
  asTrue: TwoValuedEngine
  last: Promise<unknown>
}
type Answer = {holds: boolean; leaves: LeafResult[]}
type LeafResult = {factResult?: unknown; valueResult?: unknown; result?: boolean}

const uncached = {cache: false}

const enginePairs = new WeakMap<RuleVersion, EnginePair>()

/**
 * Evaluates the conditions of one rule version with json-rules-engine. `Engine.run()` is not re-entrant (32 concurrent
 * runs silently lose a third of the results), so runs of one version are queued.
 */
export function runRulesEngine(version: RuleVersion, context: EvaluationContext): Promise<ConditionEvaluator> {
  const pair = getEnginePair(version)
  const turn = pair.last.then(() => runBoth(pair, context))
  pair.last = turn.catch(() => undefined)
  return turn
}

function getEnginePair(version: RuleVersion): EnginePair {
  const known = enginePairs.get(version)
  if (known) return known
  const conditions = listVersionConditions(version)
  const asFalse = createEngine(version, conditions, false)
  const asTrue = createEngine(version, conditions, true)
  const made = {conditions, asFalse, asTrue, last: Promise.resolve()}
  enginePairs.set(version, made)
  return made
}

function createEngine(version: RuleVersion, conditions: RuleCondition[], unknownAs: boolean): TwoValuedEngine {
  const engine = new Engine()
  const side: TwoValuedEngine = {engine, around: null, metUnknown: false}
  for (const name of ['in', 'notIn', 'contains', 'doesNotContain']) engine.removeOperator(name)
  for (const name of ['someFact', 'someValue', 'everyFact', 'everyValue', 'swap', 'not'])
    engine.removeOperatorDecorator(name)
  for (const name of Object.keys(ruleOperators)) {
    const compare = buildComparator(name)
    engine.addOperator<FactValue, FactValue>(name, (actual, expected) => {
      const answer = compare(actual, expected)
      if (answer === undefined) side.metUnknown = true
      return answer ?? unknownAs
    })
  }
  const {value} = getCompiledConditions(version)
  for (const [id, reference] of collectReferences(conditions))
    engine.addFact(id, () => value(reference, side.around!), uncached)
  for (const name of Object.keys(version.parameters))
    engine.addFact(parameterId(name), () => side.around!.parameters[name], uncached)
  engine.addRule({conditions: {any: conditions.map(toEngineCondition)} as TopLevelCondition, event: {type: 'holds'}})
  return side
}

/**
 * Collects the distinct facts and terms (computed values) that a rule's conditions refer to. Each is registered with
 * the rules engine under a string ID, so that the engine has few objects to copy.
 */
const collectReferences = (conditions: RuleCondition[]): Map<string, FactReference> =>
  new Map(
    conditions
      .flatMap(listRuleComparisons)
      .flatMap((leaf) => (isFactReference(leaf.value) ? [leaf, leaf.value] : [leaf]))
      .map((reference) => [referenceId(reference), reference]),
  )

const referenceId = ({fact, params}: FactReference): string => (params ? JSON.stringify([fact, params]) : fact)

/** Returns the engine's fact ID for a parameter. The `$` prefix prevents a collision with a real fact. */
const parameterId = (name: string): string => `$${name}`

function toEngineCondition(condition: RuleCondition): object {
  if ('all' in condition) return {all: condition.all.map(toEngineCondition)}
  if ('any' in condition) return {any: condition.any.map(toEngineCondition)}
  return {fact: referenceId(condition), operator: condition.operator, value: operandForEngine(condition.value)}
}

function operandForEngine(operand: Operand): unknown {
  if (isFactReference(operand)) return {fact: referenceId(operand)}
  return isParameterReference(operand) ? {fact: parameterId(operand.parameter)} : operand
}

/**
 * Evaluates conditions whose inputs may be unknown, by treating unknown comparisons first as false and then as true. A
 * condition is decided only if both runs agree. The second run is skipped if nothing was unknown.
 */
async function runBoth(pair: EnginePair, context: EvaluationContext): Promise<ConditionEvaluator> {
  const low = await run(pair.asFalse, context)
  const high = pair.asFalse.metUnknown ? await run(pair.asTrue, context) : low
  const placeOf = (condition: RuleCondition) => pair.conditions.indexOf(condition)
  return {
    holds: (condition) => valueIfEqual(low[placeOf(condition)]?.holds, high[placeOf(condition)]?.holds),
    reasons(condition) {
      const lows = low[placeOf(condition)]!.leaves
      const highs = high[placeOf(condition)]!.leaves
      return listRuleComparisons(condition).map(({fact, operator}, index) =>
        buildReason(fact, operator, lows[index]!, highs[index]!),
      )
    },
  }
}

const valueIfEqual = (low: boolean | undefined, high: boolean | undefined): boolean | undefined =>
  low === high ? low : undefined

const buildReason = (fact: string, operator: string, low: LeafResult, high: LeafResult): EvaluationReason => ({
  fact,
  operator,
  expected: (low.valueResult ?? null) as RecordedFactValue,
  actual: (low.factResult ?? null) as RecordedFactValue,
  holds: valueIfEqual(low.result, high.result) ?? null,
})

/**
 * Returns the result of each condition of the rule version, in order. The conditions are wrapped in a single `any`
 * group, because the engine then evaluates them all in one run.
 */
async function run(side: TwoValuedEngine, context: EvaluationContext): Promise<Answer[]> {
  side.around = context
  side.metUnknown = false
  const {results, failureResults} = await side.engine.run()
  const [outcome] = [...results, ...failureResults]
  const {any} = outcome!.conditions as {any: (TopLevelConditionResult & {result: boolean})[]}
  return any.map((condition) => ({holds: condition.result, leaves: leafResults(condition)}))
}

function leafResults(condition: TopLevelConditionResult | LeafResult): LeafResult[] {
  if ('all' in condition) return condition.all.flatMap(leafResults)
  if ('any' in condition) return condition.any.flatMap(leafResults)
  return [condition as LeafResult]
}
