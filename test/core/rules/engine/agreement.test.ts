import test from 'ava'
import fc from 'fast-check'
import type {Outcome, Rule} from '#core/rules'
import {type Catalogue, evaluateByClosures, loadCatalogue, periodsOf, readFacts} from '#core/rules/engine'
import {evaluateByEngine} from '#core/rules/engine/evaluate.ts'
import {subjects} from '../../../support/compliance/subjects.ts'
import {middle, someFacts, someVersion, wholeFacts} from './arbitrary.ts'
import {calendar, catalogueOf, type Json, matter, plainSentences} from './matter.ts'

const shipped = loadCatalogue('rules', subjects)

const both = async (rule: Rule, input: Json) => {
  const read = readFacts(rule.subject, input, middle)
  if (!read.ok) throw new Error(JSON.stringify(read.problems))
  const standing = {asOf: middle, calendar, facts: read.facts}
  const periods = periodsOf(rule, [])
  return {
    closures: evaluateByClosures(rule, periods, standing),
    engine: await evaluateByEngine(rule, periods, standing),
  }
}

const onlyRule = (catalogue: Catalogue): Rule => [...catalogue.rules.values()][0]!

/**
 * Generates an arbitrary rule with one or two versions. The second version starts in the middle of the generated date
 * range.
 */
const someRule = fc
  .oneof(
    someVersion(matter).map((version) => [version]),
    fc.tuple(someVersion(matter), someVersion(matter)).map(([old, recent]) => [
      {...old, to: middle},
      {...recent, from: '2027-06-16'},
    ]),
  )
  .map((versions) => onlyRule(catalogueOf(versions, plainSentences)))

for (const rule of shipped.rules.values())
  test(`the compiled closures and the rule engine give the same result for ${rule.id}`, async (t) => {
    await fc.assert(
      fc.asyncProperty(someFacts(rule.subject), async (facts) => {
        const {closures, engine} = await both(rule, facts)
        t.deepEqual(closures, engine)
      }),
    )
  })

test('the compiled closures and the rule engine give the same result for any rule and any facts', async (t) => {
  const seen = new Set<Outcome>()
  await fc.assert(
    fc.asyncProperty(someRule, fc.array(someFacts(matter), {minLength: 5, maxLength: 10}), async (rule, subjects) => {
      for (const facts of subjects) {
        const {closures, engine} = await both(rule, facts)
        t.deepEqual(closures, engine)
        seen.add(engine.outcome)
      }
    }),
    {numRuns: 150},
  )
  t.is(seen.size, 5)
})

test('adding missing facts never changes an outcome that was already decided', async (t) => {
  await fc.assert(
    fc.asyncProperty(someRule, someFacts(matter), wholeFacts(matter), async (rule, facts, whole) => {
      const before = (await both(rule, facts)).engine
      if (before.outcome === 'undecided') return
      const after = (await both(rule, {...whole, ...withDefault(facts)})).engine
      t.is(after.outcome, before.outcome)
    }),
    {numRuns: 300},
  )
})

/** Fills in the default `kind`. An omitted `kind` means 'complaint', so it is not a missing fact. */
const withDefault = (facts: Json): Json => ({kind: 'complaint', ...facts})
