import * as fc from 'fast-check'
import type {Fact, FactType, Subject} from '#core/rules'
import {addDays} from '#thai'
import type {Json} from './matter.ts'

/**
 * The midpoint of the generated dates. The test calendar covers only 2027, so some generated dates fall in years
 * without a holiday table.
 */
export const generatedDateRangeMidpoint = '2027-06-15'

const someDay = fc.integer({min: -300, max: 300}).map((days) => addDays(generatedDateRangeMidpoint, days))

const someInstant = fc
  .integer({min: -400, max: 400})
  .map((hours) => new Date(Date.parse(generatedDateRangeMidpoint) + hours * 3_600_000).toISOString())

/** Generates any valid value for a fact. */
function anyValue(fact: Fact): fc.Arbitrary<unknown> {
  if (fact.type === 'date') return fc.oneof({weight: 3, arbitrary: someDay}, fc.constant(null))
  if (fact.type === 'instant') return fc.oneof({weight: 3, arbitrary: someInstant}, fc.constant(null))
  if (fact.type === 'int') return fc.integer({min: 0, max: 4})
  if (fact.type === 'number') return fc.constantFrom(0, 0.1, 0.2, 0.3, 4.48)
  if (fact.type === 'flag') return fc.boolean()
  if (fact.type === 'list') return fc.subarray([...(fact.values ?? ['a', 'b'])])
  const text = fc.constantFrom(...(fact.values ?? ['1234567890121', '1234567890122', 'x']))
  return fact.none ? fc.oneof(text, fc.constantFrom(null, '')) : text
}

/** Generates a subject's facts, with none missing. */
export const arbitraryCompleteFacts = (subject: Subject): fc.Arbitrary<Json> =>
  fc
    .record(Object.fromEntries(Object.entries(subject.facts).map(([name, fact]) => [name, anyValue(fact)])))
    .map((facts) => withinWhole(subject, facts))

/**
 * Makes randomly generated counts consistent. A count can declare in `atMost` which total it is part of. If it exceeds
 * that total, it is reduced to the total.
 */
const withinWhole = (subject: Subject, facts: Json): Json =>
  Object.fromEntries(
    Object.entries(facts).map(([name, value]) => {
      const fact = subject.facts[name]
      const whole = fact?.type === 'int' ? fact.atMost : undefined
      return [name, whole === undefined ? value : Math.min(Number(value), Number(facts[whole]))]
    }),
  )

/** Generates a subject's facts, of which any may be missing. */
export const arbitraryPartialFacts = (subject: Subject): fc.Arbitrary<Json> =>
  fc
    .tuple(arbitraryCompleteFacts(subject), fc.subarray(Object.keys(subject.facts)))
    .map(([whole, left]) => Object.fromEntries(Object.entries(whole).filter(([name]) => !left.includes(name))))

const operators: Record<FactType, string[]> = {
  date: ['equal', 'onOrBefore', 'onOrAfter', 'before', 'after'],
  instant: ['known'],
  int: ['equal', 'notEqual', 'lessThan', 'greaterThanInclusive'],
  number: ['equal', 'lessThanInclusive', 'greaterThan'],
  flag: ['equal', 'notEqual'],
  text: ['equal'],
  list: ['includesAll', 'includesNone'],
}

const days = (than: string) =>
  fc.constantFrom('days', 'workingDays', 'months').map((unit) => ({fact: 'later', params: {than, [unit]: 'count'}}))

const dayOperand = fc.oneof(
  someDay,
  fc.constantFrom({fact: 'asOf'}, {fact: 'endsOn'}, {fact: 'receivedOn'}),
  fc.constantFrom('receivedOn', 'endsOn').chain(days),
  fc.constantFrom('receivedOn', 'endsOn', 'asOf').map((day) => ({fact: 'dayBefore', params: {day}})),
)

function operandFor(fact: Fact): fc.Arbitrary<unknown> {
  if (fact.type === 'date') return dayOperand
  if (fact.type === 'instant') return fc.boolean()
  if (fact.type === 'flag') return fc.oneof(fc.boolean(), fc.constant({fact: 'urgent'}))
  if (fact.type === 'int') return fc.constantFrom(0, {parameter: 'count'}, {fact: 'meetings'})
  if (fact.type === 'number')
    return fc.constantFrom({fact: 'weight'}, {fact: 'sum', params: {of: ['weight', 'otherWeight']}})
  if (fact.type === 'list') return fc.subarray([...(fact.values ?? [])], {minLength: 1})
  return fc.constantFrom(...(fact.values ?? ['x']))
}

const leafOn = (name: string, fact: Fact): fc.Arbitrary<unknown> => {
  const compared = fc.record({
    fact: fc.constant(name),
    operator: fc.constantFrom(...operators[fact.type]),
    value: operandFor(fact),
  })
  const known = fc.record({fact: fc.constant(name), operator: fc.constant('known'), value: fc.boolean()})
  return fact.type === 'date' || (fact.type === 'text' && fact.none) ? fc.oneof(compared, known) : compared
}

/** Generates a random rule condition over the facts that `testRuleSubject` declares. */
function someCondition(subject: Subject): fc.Arbitrary<unknown> {
  const leaf = fc.oneof(...Object.entries(subject.facts).map(([name, fact]) => leafOn(name, fact)))
  const {group} = fc.letrec((tie) => ({
    group: fc.oneof(
      fc.record({all: fc.array(tie('node'), {minLength: 1, maxLength: 3})}),
      fc.record({any: fc.array(tie('node'), {minLength: 1, maxLength: 3})}),
    ),
    node: fc.oneof({maxDepth: 2, withCrossShrink: true}, leaf, tie('group')),
  }))
  return group
}

/**
 * Generates a random rule version for property tests. Its deadline always uses the `count` parameter, because a rule
 * with an unused parameter is invalid.
 */
export const arbitraryRuleVersion = (subject: Subject): fc.Arbitrary<Json> =>
  fc.record({
    onDay: fc.constantFrom(undefined, 'endsOn'),
    parameters: fc.record({count: fc.integer({min: 0, max: 40})}),
    settings: fc.constant([]),
    applies: fc.option(someCondition(subject), {nil: undefined}),
    requires: someCondition(subject),
    tooLateWhen: fc.option(someCondition(subject), {nil: undefined}),
    dueOn: fc
      .tuple(someCondition(subject), days('receivedOn'), days('endsOn'))
      .map(([when, first, second]) => [{when, ...first}, second]),
    nextOn: fc.option(days('answeredOn'), {nil: undefined}),
  })
