import {createMongoAbility, subject} from '@casl/ability'
import test from 'ava'
import * as fc from 'fast-check'
import {can} from '#core'
import {AbilityOnDemand, type UntypedAbility} from '#core/permissions/ability-on-demand.ts'

const action = fc.constantFrom('read', 'edit', 'manage')
const type = fc.constantFrom('Order', 'Unit', 'all')
const field = fc.constantFrom('salary', 'name')
const some = <T>(one: fc.Arbitrary<T>) => fc.oneof(one, fc.array(one, {minLength: 1, maxLength: 2}))
const row = fc.record({unitId: fc.constantFrom('a', 'b')}, {noNullPrototype: true})

const rule = fc.record(
  {action: some(action), subject: type, inverted: fc.boolean(), conditions: row, fields: some(field)},
  {requiredKeys: ['action', 'subject'], noNullPrototype: true},
)

test('AbilityOnDemand gives the same results as a complete CASL ability, for subject types, rows and fields', async (t) => {
  const question = fc.tuple(action, type, fc.option(row), fc.option(field, {nil: undefined}))
  await fc.assert(
    fc.property(fc.array(rule, {maxLength: 8}), fc.array(question, {minLength: 5}), (rules, questions) => {
      const whole = createMongoAbility<UntypedAbility>(rules)
      const onDemand = new AbilityOnDemand(whole.rules)
      for (const [verb, kind, values, name] of questions) {
        const about = values ? subject(kind, {...values}) : kind
        t.is(onDemand.can(verb, about, name), whole.can(verb, about, name))
        if (values) t.is(can(onDemand, verb as never, kind as never, values, name), whole.can(verb, about, name))
        t.deepEqual(
          onDemand.rulesFor(verb, kind, name).map(({origin}) => origin),
          [...new Set(whole.rulesFor(verb, kind, name).map(({origin}) => origin))],
        )
      }
    }),
    {numRuns: 300, seed: 44},
  )
})
