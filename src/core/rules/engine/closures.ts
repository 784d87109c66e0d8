// Compiles rule conditions to plain functions. They quickly find the subjects for which a rule is met or not
// applicable, so that the slower json-rules-engine evaluates only the rest.

import {
  type Argument,
  type Arguments,
  type Condition,
  conditionsOf,
  type Facts,
  isParameter,
  isReference,
  type Leaf,
  leavesOf,
  type Operand,
  type Parameters,
  type Reason,
  type Reference,
  type Term,
  type Value,
  type Version,
} from '#core/rules'
import type {Calendar, Day} from '#thai'
import {comparisonOf} from './operators.ts'

/** The context of an evaluation: the day of the check, the facts as they stood then, the parameters in force. */
export type Around = {asOf: Day; calendar: Calendar; facts: Facts; parameters: Parameters}

/**
 * Evaluates the conditions of one rule version. `holds` returns undefined when the result depends on a fact that is not
 * recorded.
 */
export type Trial = {
  holds(condition: Condition, around: Around): boolean | undefined
  /** One reason for each comparison, in the order of the file. */
  reasons(condition: Condition, around: Around): Reason[]
}

/** The compiled conditions of a rule version. `value` resolves a reference to a fact or term. */
export type Closures = Trial & {value(reference: Reference, around: Around): Value}

type Ask<T> = (around: Around) => T
type Terms = Readonly<Record<string, Term>>

const compiled = new WeakMap<Version, Closures>()

/** Returns the compiled conditions of a rule version, compiling them on first use. */
export function closuresOf(version: Version): Closures {
  const known = compiled.get(version)
  if (known) return known
  const made = compile(version)
  compiled.set(version, made)
  return made
}

function compile(version: Version): Closures {
  const answers = new Map<Condition, Ask<boolean | undefined>>()
  const tellers = new Map<Condition, Ask<Reason>[]>()
  for (const condition of conditionsOf(version)) {
    answers.set(condition, compileCondition(condition, version.terms))
    tellers.set(
      condition,
      leavesOf(condition).map((leaf) => compileReason(leaf, version.terms)),
    )
  }
  const values = new WeakMap<Reference, Ask<Value>>()
  return {
    holds: (condition, around) => answers.get(condition)!(around),
    reasons: (condition, around) => tellers.get(condition)!.map((explain) => explain(around)),
    value(reference, around) {
      const known = values.get(reference)
      if (known) return known(around)
      const made = compileReference(reference, version.terms)
      values.set(reference, made)
      return made(around)
    },
  }
}

function compileCondition(condition: Condition, terms: Terms): Ask<boolean | undefined> {
  if ('all' in condition) return group(condition.all, terms, false)
  if ('any' in condition) return group(condition.any, terms, true)
  const actual = compileReference(condition, terms)
  const expected = compileOperand(condition.value, terms)
  const compare = comparisonOf(condition.operator)
  return (around) => compare(actual(around), expected(around))
}

/**
 * Compiles an `all` or `any` group. One false condition decides `all`, and one true condition decides `any`. Otherwise
 * an unknown condition makes the result unknown.
 */
function group(conditions: readonly Condition[], terms: Terms, decisive: boolean): Ask<boolean | undefined> {
  const asks = conditions.map((condition) => compileCondition(condition, terms))
  return (around) => {
    let open = false
    for (const ask of asks) {
      const answer = ask(around)
      if (answer === decisive) return decisive
      if (answer === undefined) open = true
    }
    return open ? undefined : !decisive
  }
}

function compileReason(leaf: Leaf, terms: Terms): Ask<Reason> {
  const left = compileReference(leaf, terms)
  const right = compileOperand(leaf.value, terms)
  const {fact, operator} = leaf
  const compare = comparisonOf(operator)
  return (around) => {
    const actual = left(around)
    const expected = right(around)
    const answer = compare(actual, expected)
    return {fact, operator, expected: expected ?? null, actual: actual ?? null, holds: answer ?? null}
  }
}

function compileOperand(operand: Operand, terms: Terms): Ask<Value> {
  if (isReference(operand)) return compileReference(operand, terms)
  if (!isParameter(operand)) return () => operand
  const name = operand.parameter
  return (around) => around.parameters[name]
}

function compileReference({fact, params}: Reference, terms: Terms): Ask<Value> {
  if (fact === 'asOf') return (around) => around.asOf
  const term = terms[fact]
  return term ? compileTerm(term, params ?? {}, terms) : (around) => around.facts[fact]
}

function compileTerm(term: Term, params: Readonly<Record<string, Argument>>, terms: Terms): Ask<Value> {
  const args = Object.entries(params).map(([name, argument]) => ({
    name,
    ask: compileArgument(term, name, argument, terms),
  }))
  return (around) => {
    const read: Arguments = {}
    let open = false
    for (const {name, ask} of args) {
      const value = ask(around)
      if (value === null) return null
      if (value === undefined) open = true
      else read[name] = value
    }
    return open ? undefined : term.compute(read, around.calendar)
  }
}

function compileArgument(
  term: Term,
  name: string,
  argument: Argument,
  terms: Terms,
): Ask<Arguments[string] | undefined> {
  if (typeof argument !== 'string' && !Array.isArray(argument)) return compileReference(argument as Reference, terms)
  if (typeof argument !== 'string')
    return several((argument as string[]).map((fact) => compileReference({fact}, terms)))
  if (term.params[name]?.from === 'parameter') return (around) => around.parameters[argument]
  return compileReference({fact: argument}, terms)
}

/**
 * Combines several value resolvers into one. It returns null if any value is null, undefined if any is unknown, and
 * otherwise the list of values.
 */
const several =
  (asks: Ask<Value>[]): Ask<Arguments[string] | undefined> =>
  (around) => {
    const values = asks.map((ask) => ask(around))
    if (values.includes(null)) return null
    return values.includes(undefined) ? undefined : (values as Arguments[string])
  }
