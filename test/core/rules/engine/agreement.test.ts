import test from 'ava'
import * as fc from 'fast-check'
import type {Outcome, Rule} from '#core/rules'
import {
  type Catalogue,
  evaluateCompiledRule,
  listRulePeriods,
  loadCatalogue,
  parseSubjectFacts,
} from '#core/rules/engine'
import {evaluateWithJsonRulesEngine} from '#core/rules/engine/evaluate.ts'
import {allRuleSubjects} from '../../../support/modules/compliance/subjects.ts'
import {getPropertyTestRunCount} from '../../../support/property-runs.ts'
import {
  arbitraryCompleteFacts,
  arbitraryPartialFacts,
  arbitraryRuleVersion,
  generatedDateRangeMidpoint,
} from './arbitrary.ts'
import {
  buildVersionedCatalogue,
  type Json,
  minimalOutcomeMessages,
  songkranCalendar,
  testRuleSubject,
} from './matter.ts'

const shipped = loadCatalogue('rules', allRuleSubjects)

const both = async (rule: Rule, input: Json) => {
  const read = parseSubjectFacts(rule.subject, input, generatedDateRangeMidpoint)
  if (!read.ok) throw new Error(JSON.stringify(read.problems))
  const standing = {asOf: generatedDateRangeMidpoint, calendar: songkranCalendar, facts: read.facts}
  const periods = listRulePeriods(rule, [])
  return {
    closures: evaluateCompiledRule(rule, periods, standing),
    engine: await evaluateWithJsonRulesEngine(rule, periods, standing),
  }
}

const onlyRule = (catalogue: Catalogue): Rule => [...catalogue.rules.values()][0]!

/**
 * Generates an arbitrary rule with one or two versions. The second version starts in the middle of the generated date
 * range.
 */
const someRule = fc
  .oneof(
    arbitraryRuleVersion(testRuleSubject).map((version) => [version]),
    fc.tuple(arbitraryRuleVersion(testRuleSubject), arbitraryRuleVersion(testRuleSubject)).map(([old, recent]) => [
      {...old, to: generatedDateRangeMidpoint},
      {...recent, from: '2027-06-16'},
    ]),
  )
  .map((versions) => onlyRule(buildVersionedCatalogue(versions, minimalOutcomeMessages)))

for (const rule of shipped.rules.values())
  test(`the compiled closures and the rule engine give the same result for ${rule.id}`, async (t) => {
    await fc.assert(
      fc.property(arbitraryPartialFacts(rule.subject), async (facts) => {
        const {closures, engine} = await both(rule, facts)
        t.deepEqual(closures, engine)
      }),
      {numRuns: getPropertyTestRunCount(100)},
    )
  })

test('the compiled closures and the rule engine give the same result for any rule and any facts', async (t) => {
  const seen = new Set<Outcome>()
  await fc.assert(
    fc.property(
      someRule,
      fc.array(arbitraryPartialFacts(testRuleSubject), {minLength: 5, maxLength: 10}),
      async (rule, subjects) => {
        for (const facts of subjects) {
          const {closures, engine} = await both(rule, facts)
          t.deepEqual(closures, engine)
          seen.add(engine.outcome)
        }
      },
    ),
    {numRuns: 150},
  )
  t.is(seen.size, 5)
})

test('adding missing facts never changes an outcome that was already decided', async (t) => {
  await fc.assert(
    fc.property(
      someRule,
      arbitraryPartialFacts(testRuleSubject),
      arbitraryCompleteFacts(testRuleSubject),
      async (rule, facts, whole) => {
        const before = (await both(rule, facts)).engine
        if (before.outcome === 'undecided') return
        const after = (await both(rule, {...whole, ...withDefault(facts)})).engine
        t.is(after.outcome, before.outcome)
      },
    ),
    {numRuns: getPropertyTestRunCount(300)},
  )
})

/** Fills in the default `kind`. An omitted `kind` means 'complaint', so it is not a missing fact. */
const withDefault = (facts: Json): Json => ({kind: 'complaint', ...facts})
