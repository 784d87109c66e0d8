// The comparison operators of rule conditions. They replace the built-in operators of json-rules-engine, which do not
// check types.

import type {FactType, FactValue, RecordedFactValue} from '#core/rules'
import {type Day, isNationalId} from '#thai'

/**
 * A comparison operator. `on` lists the fact types it accepts, and `against` returns the type of value that such a fact
 * is compared with.
 */
export type RuleOperator = {
  on: readonly FactType[]
  against(type: FactType): FactType
  test(actual: RecordedFactValue, expected: RecordedFactValue): boolean
  /**
   * Marks a negated operator such as `notEqual`. Like other comparisons, it gives false for a null value, which a
   * rule's author might not expect. A rule file must therefore test the value with `known` before using this operator.
   */
  denies?: true
}

const dateOperator = (test: (actual: Day, expected: Day) => boolean): RuleOperator => ({
  on: ['date'],
  against: () => 'date',
  test: (actual, expected) => test(actual as Day, expected as Day),
})

const numberOperator = (test: (actual: number, expected: number) => boolean): RuleOperator => ({
  on: ['int', 'number'],
  against: () => 'number',
  test: (actual, expected) => test(actual as number, expected as number),
})

const scalarTypes: readonly FactType[] = ['date', 'int', 'number', 'flag', 'text']

/**
 * The operators, keyed by their names in rule files. Dates are validated as `YYYY-MM-DD` beforehand, so they can be
 * compared as strings.
 */
export const ruleOperators: Readonly<Record<string, RuleOperator>> = {
  known: {
    on: ['date', 'instant', 'text'],
    against: () => 'flag',
    test: (actual, expected) => (actual !== null) === expected,
  },
  equal: {on: scalarTypes, against: (type) => type, test: (actual, expected) => actual === expected},
  notEqual: {on: scalarTypes, against: (type) => type, test: (actual, expected) => actual !== expected, denies: true},
  onOrBefore: dateOperator((actual, expected) => actual <= expected),
  onOrAfter: dateOperator((actual, expected) => actual >= expected),
  before: dateOperator((actual, expected) => actual < expected),
  after: dateOperator((actual, expected) => actual > expected),
  lessThan: numberOperator((actual, expected) => actual < expected),
  lessThanInclusive: numberOperator((actual, expected) => actual <= expected),
  greaterThan: numberOperator((actual, expected) => actual > expected),
  greaterThanInclusive: numberOperator((actual, expected) => actual >= expected),
  oneOf: {
    on: ['text'],
    against: () => 'list',
    test: (actual, expected) => asStringList(expected).includes(actual as string),
  },
  noneOf: {
    on: ['text'],
    against: () => 'list',
    test: (actual, expected) => !asStringList(expected).includes(actual as string),
    denies: true,
  },
  includesAll: {
    on: ['list'],
    against: () => 'list',
    test: (actual, expected) => asStringList(expected).every((item) => asStringList(actual).includes(item)),
  },
  includesNone: {
    on: ['list'],
    against: () => 'list',
    test: (actual, expected) => !asStringList(expected).some((item) => asStringList(actual).includes(item)),
  },
  validNationalId: {
    on: ['text'],
    against: () => 'flag',
    test: (actual, expected) => isNationalId(actual as string) === expected,
  },
}

const asStringList = (value: RecordedFactValue): readonly string[] => value as readonly string[]

/** Compares two values. Returns undefined when the result depends on a fact that is not recorded. */
export type FactComparator = (actual: FactValue, expected: FactValue) => boolean | undefined

/**
 * Returns the comparison function for an operator name. Except with `known`, every comparison with null is false,
 * because an event that has not happened is neither before nor after a date.
 */
export function buildComparator(name: string): FactComparator {
  const operator = ruleOperators[name]
  if (!operator) throw new Error(`No such operator: ${name}`)
  const {test} = operator
  if (name === 'known')
    return (actual, expected) => (actual === undefined ? undefined : test(actual, expected as RecordedFactValue))
  return (actual, expected) => {
    if (actual === null || expected === null) return false
    if (actual === undefined || expected === undefined) return undefined
    return test(actual, expected)
  }
}
