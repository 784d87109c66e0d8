import test from 'ava'
import {loadCatalogue, runRuleCases} from '#core/rules/engine'
import {readCatalogue} from '#core/rules/engine/catalogue.ts'
import {readText} from '#lib'
import {officialSubjectDefinition} from '#modules/personnel/official/rule-subject/rule-subject.ts'
import {allRuleSubjects} from '../../../support/modules/compliance/subjects.ts'
import {buildTestRuleFiles, type Json, testRuleSubject} from './matter.ts'

const shipped = 'rules'

test('the shipped rules load, in the order of their ids', (t) => {
  const catalogue = loadCatalogue(shipped, allRuleSubjects)
  const ids = [...catalogue.rules.keys()]
  t.deepEqual(ids, ids.toSorted())
  t.true(ids.includes('civil-service/retirement-date'))
  t.is(catalogue.subjects.get('official'), officialSubjectDefinition)
})

test('every shipped rule cites a well-formed legal fact ID', (t) => {
  for (const {id, citation} of loadCatalogue(shipped, allRuleSubjects).rules.values())
    t.regex([citation.fact].flat().join(' '), /^([A-Z]{2,3}-\d\d|GIAS \d+\.\d)( [A-Z]{2,3}-\d\d)*$/, id)
})

test('every shipped rule has a summary in both languages, without hard-coded numbers', (t) => {
  for (const {id, summary} of loadCatalogue(shipped, allRuleSubjects).rules.values())
    for (const lang of ['th', 'en'] as const) t.regex(summary?.[lang] ?? '', /^\D+$/, id)
})

test('the example rule in docs/developing/rules.md is valid, and its test cases pass', async (t) => {
  const manual = readText(new URL('../../../../docs/developing/rules.md', import.meta.url))
  const [rule = '', cases = ''] = [...manual.matchAll(/```json\n([\s\S]*?)```/g)].map((match) => match[1]!)
  const day = {type: 'date', label: testRuleSubject.label} as const
  const facts = {receivedOn: day, grantedOn: day, refusedOn: day}
  const both = JSON.parse(cases) as Json[]
  const four = [...both, ...both.map((one) => ({...one, name: `${one.name} (2)`}))]
  const place = 'data-protection/request-answered'
  const catalogue = readCatalogue(buildTestRuleFiles(rule, four, place), [
    {name: 'request', label: testRuleSubject.label, facts},
  ])
  t.deepEqual(await runRuleCases(catalogue), {cases: 4, failed: []})
})
