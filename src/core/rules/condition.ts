// Conditions as they are written in a rule file, after the catalogue has checked them.
import type {RecordedFactValue, RuleFunctionDefinition} from './subject.ts'

/**
 * A reference, in a rule condition, to one of three values: a fact (a field of the record being checked), the check
 * date `asOf`, or a term (a function whose arguments are in `params`).
 */
export type FactReference = {fact: string; params?: Readonly<Record<string, RuleFunctionArgument>>}
/**
 * An argument of a computed term: the name of a fact or parameter (the term determines which), a list of names, or
 * another term.
 */
export type RuleFunctionArgument = string | readonly string[] | FactReference
export type Operand = RecordedFactValue | {parameter: string} | FactReference
export type RuleComparison = FactReference & {operator: string; value: Operand}
export type RuleCondition = {all: readonly RuleCondition[]} | {any: readonly RuleCondition[]} | RuleComparison

/**
 * One way to calculate a date in a rule, such as its deadline. A rule lists several of these, and the first whose
 * `when` condition is true supplies the date.
 */
export type ConditionalRuleDate = {when?: RuleCondition; day: FactReference}

/** The comparisons within a condition, in the order of the file. */
export function listRuleComparisons(condition: RuleCondition): RuleComparison[] {
  if ('all' in condition) return condition.all.flatMap(listRuleComparisons)
  if ('any' in condition) return condition.any.flatMap(listRuleComparisons)
  return [condition]
}

/** Evaluates a condition, using `answer` to decide each of its comparisons. */
export function evaluateConditionWithPredicate(
  condition: RuleCondition,
  answer: (leaf: RuleComparison) => boolean,
): boolean {
  if ('all' in condition) return condition.all.every((each) => evaluateConditionWithPredicate(each, answer))
  return 'any' in condition
    ? condition.any.some((each) => evaluateConditionWithPredicate(each, answer))
    : answer(condition)
}

export const isFactReference = (operand: Operand): operand is FactReference =>
  typeof operand === 'object' && operand !== null && 'fact' in operand

export const isParameterReference = (operand: Operand): operand is {parameter: string} =>
  typeof operand === 'object' && operand !== null && 'parameter' in operand

type Terms = Readonly<Record<string, RuleFunctionDefinition>>

/**
 * Lists the names of the facts (record values) that one comparison in a rule reads. If the comparison uses a computed
 * value (a term), the facts that go into that calculation are listed.
 */
export function listReferencedFacts({value, ...left}: {value?: Operand} & FactReference, terms: Terms): string[] {
  const right = value !== undefined && isFactReference(value) ? listReferencedFacts(value, terms) : []
  return [...expandReference(left, terms), ...right]
}

function expandReference({fact, params}: FactReference, terms: Terms): string[] {
  const term = terms[fact]
  if (!term) return [fact]
  return Object.entries(params ?? {}).flatMap(([name, argument]) => {
    if (term.params[name]?.from === 'parameter') return []
    if (typeof argument === 'string') return expandReference({fact: argument}, terms)
    return isList(argument) ? [...argument] : expandReference(argument, terms)
  })
}

const isList = (argument: readonly string[] | FactReference): argument is readonly string[] => Array.isArray(argument)
