import test from 'ava'
import {translator} from '#core'
import {
  listRules,
  loadCatalogue,
  runEvaluateRuleBatchCommand,
  runEvaluateRuleCommand,
  testRules,
} from '#core/rules/engine'
import {readCatalogue} from '#core/rules/engine/catalogue.ts'
import type {Message} from '#lib'
import {allRuleSubjects} from '../../../support/modules/compliance/subjects.ts'
import {buildTestRuleFiles, testRuleSubject, validRule, validRuleCases} from './matter.ts'

const shipped = loadCatalogue('rules', allRuleSubjects)
const say = ({key, values}: Message) => translator('en')(key, values)

const breached = {
  rule: 'civil-service/absence-over-15-days',
  asOf: '2026-11-16',
  facts: {absentSince: '2026-11-01', absenceExcused: false, disciplinaryCaseOpenedOn: null},
}
const met = {rule: 'interior/national-id-valid', asOf: '2026-11-16', facts: {nationalId: '1234567890121'}}

test('`rules list` returns each rule’s subject, severity, title, certainty and versions', (t) => {
  const listed = listRules(shipped)
  const probation = listed.find(({id}) => id === 'civil-service/probation-evaluated')
  t.like(probation, {subject: 'official', severity: 'medium', certainty: 'recalled'})
  t.deepEqual(Object.keys(probation!), ['id', 'subject', 'severity', 'title', 'certainty', 'versions'])
  t.like(probation!.versions[0], {from: '2011-01-01', to: null, settings: ['evaluations', 'months', 'monthsExtended']})
})

test('every test case of every shipped rule passes', async (t) => {
  const {output, status} = await testRules(shipped)
  t.deepEqual(output.failed, [])
  t.true(output.cases >= 4 * shipped.rules.size)
  t.is(status, 0)
})

test('`rules test` reports cases with an unexpected result and cases with invalid facts', async (t) => {
  const cases = [
    ...validRuleCases(),
    {name: 'other outcome', asOf: '2027-01-15', facts: {receivedOn: null}, expect: 'met'},
    {
      name: 'other day',
      asOf: '2027-01-15',
      facts: {receivedOn: '2027-01-14', answeredOn: null},
      expect: 'due',
      dueOn: null,
    },
    {
      name: 'other next day',
      asOf: '2027-01-15',
      facts: {receivedOn: null},
      expect: 'not-applicable',
      nextOn: '2028-01-15',
    },
    {name: 'cannot be', asOf: '2027-01-15', facts: {recievedOn: null}, expect: 'met'},
  ]
  const {output, status} = await testRules(readCatalogue(buildTestRuleFiles(validRule(), cases), [testRuleSubject]))
  t.is(status, 1)
  t.is(output.cases, 8)
  t.like(output.failed, [
    {rule: 'interior/answered', case: 'other outcome', expected: 'met', actual: 'not-applicable'},
    {rule: 'interior/answered', case: 'other day', expected: 'dueOn null', actual: 'dueOn 2027-01-29'},
    {rule: 'interior/answered', case: 'other next day', expected: 'nextOn 2028-01-15', actual: 'nextOn null'},
    {rule: 'interior/answered', case: 'cannot be', expected: 'met', actual: null},
  ])
  t.is(output.failed[3]!.problems![0]!.field, 'recievedOn')
})

test('`rules eval` evaluates one rule for one set of facts, and exits with 1 for a breach', async (t) => {
  const {output, status} = await runEvaluateRuleCommand(shipped, breached, say)
  t.like(output, {
    rule: 'civil-service/absence-over-15-days',
    version: '2009-01-26',
    outcome: 'breached',
    dueOn: null,
  })
  t.deepEqual('reasons' in output && output.reasons.at(-1), {
    fact: 'disciplinaryCaseOpenedOn',
    operator: 'known',
    expected: true,
    actual: null,
    holds: false,
  })
  t.is(status, 1)
  t.is((await runEvaluateRuleCommand(shipped, met, say)).status, 0)
})

test('`rules eval` rejects invalid facts with a readable message and exit status 2', async (t) => {
  const {output, status} = await runEvaluateRuleCommand(
    shipped,
    {...met, facts: {nationalID: 'x', birthDate: '31/1/2531'}},
    say,
  )
  t.deepEqual(output, {
    rule: 'interior/national-id-valid',
    error:
      'official has no fact named nationalID. Did you mean nationalId? birthDate: the date 31/1/2531 does not exist. Use the format YYYY-MM-DD with a Gregorian year.',
  })
  t.is(status, 2)
})

test('`rules eval` returns one result per list element in order, with an error in place of each invalid element', async (t) => {
  const list = [met, {...met, rule: 'interior/nothing'}, breached, 'what', {asOf: met.asOf}, {...met, asOf: undefined}]
  const {output, status} = await runEvaluateRuleBatchCommand(shipped, list, say)
  t.like(output, [
    {rule: met.rule, outcome: 'met'},
    {rule: 'interior/nothing', error: 'Unknown rule: interior/nothing.'},
    {rule: breached.rule, outcome: 'breached'},
    {rule: null, error: 'Each element must be {rule, asOf, facts}.'},
    {rule: null, error: 'The rule name (rule) is missing.'},
    {rule: met.rule, error: 'The date of the check (asOf) is missing.'},
  ])
  t.is(status, 2)
})

test('`rules eval` of a valid list exits with 1 if any rule is breached, and with 0 otherwise', async (t) => {
  t.is((await runEvaluateRuleBatchCommand(shipped, [met, breached], say)).status, 1)
  t.is((await runEvaluateRuleBatchCommand(shipped, [met], say)).status, 0)
  t.deepEqual(await runEvaluateRuleBatchCommand(shipped, [], say), {output: [], status: 0})
})
