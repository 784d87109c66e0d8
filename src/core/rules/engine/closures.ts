// Compiles rule conditions to plain functions. They quickly find the subjects for which a rule is met or not
// applicable, so that the slower json-rules-engine evaluates only the rest.

import {
  type EvaluationReason,
  type FactReference,
  type Facts,
  type FactValue,
  isFactReference,
  isParameterReference,
  listRuleComparisons,
  listVersionConditions,
  type Operand,
  type RuleComparison,
  type RuleCondition,
  type RuleFunctionArgument,
  type RuleFunctionArgumentValues,
  type RuleFunctionDefinition,
  type RuleParameters,
  type RuleVersion,
} from '#core/rules'
import type {Calendar, Day} from '#thai'
import {buildComparator} from './operators.ts'

/**
 * The inputs for evaluating a compliance rule: the date of the check, the holiday calendar, and the record's facts and
 * the rule's parameters on that date.
 */
export type EvaluationContext = {asOf: Day; calendar: Calendar; facts: Facts; parameters: RuleParameters}

/**
 * Evaluates the conditions of one rule version. `holds` returns undefined when the result depends on a fact that is not
 * recorded.
 */
export type ConditionEvaluator = {
  holds(condition: RuleCondition, context: EvaluationContext): boolean | undefined
  /**
   * Explains a condition's result. Returns one entry for each of its comparisons, in the order in which the rule file
   * lists them.
   */
  reasons(condition: RuleCondition, context: EvaluationContext): EvaluationReason[]
}

/**
 * A rule version's conditions, compiled to functions. `value` returns what a reference in a condition stands for: one
 * of the record's values, or a computed value such as a due date.
 */
export type CompiledConditions = ConditionEvaluator & {
  value(reference: FactReference, context: EvaluationContext): FactValue
}

type Resolver<T> = (context: EvaluationContext) => T
type Terms = Readonly<Record<string, RuleFunctionDefinition>>

const compiled = new WeakMap<RuleVersion, CompiledConditions>()

/** Returns the compiled conditions of a rule version, compiling them on first use. */
export function getCompiledConditions(version: RuleVersion): CompiledConditions {
  const known = compiled.get(version)
  if (known) return known
  const made = compile(version)
  compiled.set(version, made)
  return made
}

function compile(version: RuleVersion): CompiledConditions {
  const answers = new Map<RuleCondition, Resolver<boolean | undefined>>()
  const explainers = new Map<RuleCondition, Resolver<EvaluationReason>[]>()
  for (const condition of listVersionConditions(version)) {
    answers.set(condition, compileCondition(condition, version.terms))
    explainers.set(
      condition,
      listRuleComparisons(condition).map((leaf) => compileReason(leaf, version.terms)),
    )
  }
  const values = new WeakMap<FactReference, Resolver<FactValue>>()
  return {
    holds: (condition, context) => answers.get(condition)!(context),
    reasons: (condition, context) => explainers.get(condition)!.map((explain) => explain(context)),
    value(reference, context) {
      const known = values.get(reference)
      if (known) return known(context)
      const made = compileReference(reference, version.terms)
      values.set(reference, made)
      return made(context)
    },
  }
}

function compileCondition(condition: RuleCondition, terms: Terms): Resolver<boolean | undefined> {
  if ('all' in condition) return compileGroup(condition.all, terms, false)
  if ('any' in condition) return compileGroup(condition.any, terms, true)
  const actual = compileReference(condition, terms)
  const expected = compileOperand(condition.value, terms)
  const compare = buildComparator(condition.operator)
  return (context) => compare(actual(context), expected(context))
}

/**
 * Compiles an `all` or `any` group. One false condition decides `all`, and one true condition decides `any`. Otherwise
 * an unknown condition makes the result unknown.
 */
function compileGroup(
  conditions: readonly RuleCondition[],
  terms: Terms,
  decisive: boolean,
): Resolver<boolean | undefined> {
  const asks = conditions.map((condition) => compileCondition(condition, terms))
  return (context) => {
    let open = false
    for (const ask of asks) {
      const answer = ask(context)
      if (answer === decisive) return decisive
      if (answer === undefined) open = true
    }
    return open ? undefined : !decisive
  }
}

function compileReason(leaf: RuleComparison, terms: Terms): Resolver<EvaluationReason> {
  const left = compileReference(leaf, terms)
  const right = compileOperand(leaf.value, terms)
  const {fact, operator} = leaf
  const compare = buildComparator(operator)
  return (context) => {
    const actual = left(context)
    const expected = right(context)
    const answer = compare(actual, expected)
    return {fact, operator, expected: expected ?? null, actual: actual ?? null, holds: answer ?? null}
  }
}

function compileOperand(operand: Operand, terms: Terms): Resolver<FactValue> {
  if (isFactReference(operand)) return compileReference(operand, terms)
  if (!isParameterReference(operand)) return () => operand
  const name = operand.parameter
  return (context) => context.parameters[name]
}

function compileReference({fact, params}: FactReference, terms: Terms): Resolver<FactValue> {
  if (fact === 'asOf') return (context) => context.asOf
  const term = terms[fact]
  return term ? compileTerm(term, params ?? {}, terms) : (context) => context.facts[fact]
}

function compileTerm(
  term: RuleFunctionDefinition,
  params: Readonly<Record<string, RuleFunctionArgument>>,
  terms: Terms,
): Resolver<FactValue> {
  const args = Object.entries(params).map(([name, argument]) => ({
    name,
    ask: compileArgument(term, name, argument, terms),
  }))
  return (context) => {
    const read: RuleFunctionArgumentValues = {}
    let open = false
    for (const {name, ask} of args) {
      const value = ask(context)
      if (value === null) return null
      if (value === undefined) open = true
      else read[name] = value
    }
    return open ? undefined : term.compute(read, context.calendar)
  }
}

function compileArgument(
  term: RuleFunctionDefinition,
  name: string,
  argument: RuleFunctionArgument,
  terms: Terms,
): Resolver<RuleFunctionArgumentValues[string] | undefined> {
  if (typeof argument !== 'string' && !Array.isArray(argument))
    return compileReference(argument as FactReference, terms)
  if (typeof argument !== 'string')
    return combineResolvers((argument as string[]).map((fact) => compileReference({fact}, terms)))
  if (term.params[name]?.from === 'parameter') return (context) => context.parameters[argument]
  return compileReference({fact: argument}, terms)
}

/**
 * Combines several value resolvers into one. It returns null if any value is null, undefined if any is unknown, and
 * otherwise the list of values.
 */
const combineResolvers =
  (asks: Resolver<FactValue>[]): Resolver<RuleFunctionArgumentValues[string] | undefined> =>
  (context) => {
    const values = asks.map((ask) => ask(context))
    if (values.includes(null)) return null
    return values.includes(undefined) ? undefined : (values as RuleFunctionArgumentValues[string])
  }
