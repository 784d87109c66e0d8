// The comparisons that conditions can make. They replace all of json-rules-engine's own, which compare anything with
// anything.

import type {FactType, Known, Value} from '#core/rules'
import {type Day, isNationalId} from '#thai'

/** `on`: the types of fact it can be used on. `against`: the type of value it compares such a fact with. */
export type Operator = {
  on: readonly FactType[]
  against(type: FactType): FactType
  test(actual: Known, expected: Known): boolean
  /**
   * Marks a negative comparison. It is false for null, which could mislead, so the rule file must first require the
   * fact to be `known`.
   */
  denies?: true
}

const days = (test: (actual: Day, expected: Day) => boolean): Operator => ({
  on: ['date'],
  against: () => 'date',
  test: (actual, expected) => test(actual as Day, expected as Day),
})

const numbers = (test: (actual: number, expected: number) => boolean): Operator => ({
  on: ['int', 'number'],
  against: () => 'number',
  test: (actual, expected) => test(actual as number, expected as number),
})

const single: readonly FactType[] = ['date', 'int', 'number', 'flag', 'text']

/** The operators by their names in a rule file. Days have been checked, so their text order is the order of time. */
export const operators: Readonly<Record<string, Operator>> = {
  known: {
    on: ['date', 'instant', 'text'],
    against: () => 'flag',
    test: (actual, expected) => (actual !== null) === expected,
  },
  equal: {on: single, against: (type) => type, test: (actual, expected) => actual === expected},
  notEqual: {on: single, against: (type) => type, test: (actual, expected) => actual !== expected, denies: true},
  onOrBefore: days((actual, expected) => actual <= expected),
  onOrAfter: days((actual, expected) => actual >= expected),
  before: days((actual, expected) => actual < expected),
  after: days((actual, expected) => actual > expected),
  lessThan: numbers((actual, expected) => actual < expected),
  lessThanInclusive: numbers((actual, expected) => actual <= expected),
  greaterThan: numbers((actual, expected) => actual > expected),
  greaterThanInclusive: numbers((actual, expected) => actual >= expected),
  oneOf: {on: ['text'], against: () => 'list', test: (actual, expected) => listed(expected).includes(actual as string)},
  noneOf: {
    on: ['text'],
    against: () => 'list',
    test: (actual, expected) => !listed(expected).includes(actual as string),
    denies: true,
  },
  includesAll: {
    on: ['list'],
    against: () => 'list',
    test: (actual, expected) => listed(expected).every((item) => listed(actual).includes(item)),
  },
  includesNone: {
    on: ['list'],
    against: () => 'list',
    test: (actual, expected) => !listed(expected).some((item) => listed(actual).includes(item)),
  },
  validNationalId: {
    on: ['text'],
    against: () => 'flag',
    test: (actual, expected) => isNationalId(actual as string) === expected,
  },
}

const listed = (value: Known): readonly string[] => value as readonly string[]

/** True, false, or undefined when the answer depends on something not recorded. */
export type Comparison = (actual: Value, expected: Value) => boolean | undefined

/**
 * The comparison of an operator. Only `known` can be true of null. Every other comparison with null is false, because
 * what has not happened is neither before nor after a day.
 */
export function comparisonOf(name: string): Comparison {
  const operator = operators[name]
  if (!operator) throw new Error(`No such operator: ${name}`)
  const {test} = operator
  if (name === 'known')
    return (actual, expected) => (actual === undefined ? undefined : test(actual, expected as Known))
  return (actual, expected) => {
    if (actual === null || expected === null) return false
    if (actual === undefined || expected === undefined) return undefined
    return test(actual, expected)
  }
}
