// Conditions as they are written in a rule file, after the catalogue has checked them.
import type {Known, Term} from './subject.ts'

/**
 * A reference to a value: a fact, the check date `asOf`, or a term (a computed value) with its arguments in `params`.
 */
export type Reference = {fact: string; params?: Readonly<Record<string, Argument>>}
/**
 * An argument of a computed term: the name of a fact or parameter (the term determines which), a list of names, or
 * another term.
 */
export type Argument = string | readonly string[] | Reference
export type Operand = Known | {parameter: string} | Reference
export type Leaf = Reference & {operator: string; value: Operand}
export type Condition = {all: readonly Condition[]} | {any: readonly Condition[]} | Leaf

/**
 * One alternative for calculating a date, such as a deadline. The first step whose `when` is true supplies the date.
 */
export type Step = {when?: Condition; day: Reference}

/** The comparisons within a condition, in the order of the file. */
export function leavesOf(condition: Condition): Leaf[] {
  if ('all' in condition) return condition.all.flatMap(leavesOf)
  if ('any' in condition) return condition.any.flatMap(leavesOf)
  return [condition]
}

/** Evaluates a condition, using `answer` to decide each of its comparisons. */
export function holdsWith(condition: Condition, answer: (leaf: Leaf) => boolean): boolean {
  if ('all' in condition) return condition.all.every((each) => holdsWith(each, answer))
  return 'any' in condition ? condition.any.some((each) => holdsWith(each, answer)) : answer(condition)
}

export const isReference = (operand: Operand): operand is Reference =>
  typeof operand === 'object' && operand !== null && 'fact' in operand

export const isParameter = (operand: Operand): operand is {parameter: string} =>
  typeof operand === 'object' && operand !== null && 'parameter' in operand

type Terms = Readonly<Record<string, Term>>

/** The facts a comparison depends on, including those its terms are computed from. */
export function factsOf({value, ...left}: {value?: Operand} & Reference, terms: Terms): string[] {
  const right = value !== undefined && isReference(value) ? factsOf(value, terms) : []
  return [...referenced(left, terms), ...right]
}

function referenced({fact, params}: Reference, terms: Terms): string[] {
  const term = terms[fact]
  if (!term) return [fact]
  return Object.entries(params ?? {}).flatMap(([name, argument]) => {
    if (term.params[name]?.from === 'parameter') return []
    if (typeof argument === 'string') return referenced({fact: argument}, terms)
    return isList(argument) ? [...argument] : referenced(argument, terms)
  })
}

const isList = (argument: readonly string[] | Reference): argument is readonly string[] => Array.isArray(argument)
