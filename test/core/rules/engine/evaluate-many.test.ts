import test from 'ava'
import * as fc from 'fast-check'
import {evaluateSubjects} from '#core/rules/engine'
import {evaluateRule} from '#core/rules/engine/evaluate.ts'
import {arbitraryPartialFacts, generatedDateRangeMidpoint} from './arbitrary.ts'
import {
  buildTestCatalogue,
  buildVersionedCatalogue,
  minimalOutcomeMessages,
  songkranCalendar,
  testRuleSubject,
} from './matter.ts'

const catalogue = buildTestCatalogue({})
const asOf = '2027-02-01'

test('batch evaluation returns a result with reasons for every record, including records that comply with the rule', async (t) => {
  const subjects = [
    {id: 'met', facts: {receivedOn: '2027-01-01', answeredOn: '2027-01-10'}},
    {id: 'late', facts: {receivedOn: '2027-01-01', answeredOn: null}},
    {id: 'none', facts: {receivedOn: null}},
    {id: 'open', facts: {receivedOn: '2027-01-01'}},
  ]
  const {evaluations, refused} = await evaluateSubjects(catalogue, 'matter', subjects, {
    asOf,
    calendar: songkranCalendar,
  })
  t.deepEqual(refused, [])
  t.deepEqual(
    evaluations.map(({id, outcome, reasons}) => [id, outcome, reasons.length]),
    [
      ['met', 'met', 2],
      ['late', 'breached', 2],
      ['none', 'not-applicable', 1],
      ['open', 'undecided', 2],
    ],
  )
})

test('batch evaluation gives the same result as evaluating one subject', async (t) => {
  await fc.assert(
    fc.property(arbitraryPartialFacts(testRuleSubject), async (facts) => {
      const {evaluations} = await evaluateSubjects(catalogue, 'matter', [{id: '1', facts}], {
        asOf: generatedDateRangeMidpoint,
        calendar: songkranCalendar,
      })
      const alone = await evaluateRule(catalogue, 'interior/answered', {
        asOf: generatedDateRangeMidpoint,
        facts,
        calendar: songkranCalendar,
      })
      t.deepEqual(JSON.parse(JSON.stringify(evaluations[0])), JSON.parse(JSON.stringify({id: '1', ...alone})))
    }),
  )
})

test('a subject with invalid facts is reported by its ID, and the other subjects are still evaluated', async (t) => {
  const subjects = [
    {id: 'wrong', facts: {receivedOn: '2027-02-30'}},
    {id: 'right', facts: {receivedOn: null}},
  ]
  const {evaluations, refused} = await evaluateSubjects(catalogue, 'matter', subjects, {
    asOf,
    calendar: songkranCalendar,
  })
  t.deepEqual(
    evaluations.map(({id}) => id),
    ['right'],
  )
  t.is(refused[0]!.id, 'wrong')
  t.deepEqual(
    refused[0]!.problems.map(({field, message}) => [field, message.key]),
    [['receivedOn', 'rules.input.impossibleDay']],
  )
})

test('batch results, which are stored, omit the values of confidential facts', async (t) => {
  const secretive = buildTestCatalogue(
    {
      requires: {all: [{fact: 'secret', operator: 'validNationalId', value: true}]},
      applies: undefined,
      dueOn: undefined,
      parameters: {},
      settings: [],
    },
    minimalOutcomeMessages,
  )
  const subjects = ['1234567890121', '1234567890122'].map((secret) => ({id: secret.slice(-1), facts: {secret}}))
  const {evaluations} = await evaluateSubjects(secretive, 'matter', subjects, {asOf, calendar: songkranCalendar})
  t.deepEqual(
    evaluations.map(({outcome}) => outcome),
    ['met', 'breached'],
  )
  t.false(JSON.stringify(evaluations).includes('123456789012'))
  const alone = await evaluateRule(secretive, 'interior/answered', {
    asOf,
    calendar: songkranCalendar,
    facts: subjects[0]!.facts,
  })
  t.is(alone.reasons[0]!.actual, '1234567890121')
})

test('only the requested rules are evaluated, and office-defined values apply', async (t) => {
  const subjects = [{id: '1', facts: {receivedOn: '2027-01-01', answeredOn: null}}]
  const none = await evaluateSubjects(catalogue, 'matter', subjects, {
    asOf,
    calendar: songkranCalendar,
    rules: ['interior/other'],
  })
  t.deepEqual(none.evaluations, [])
  const own = {rule: 'interior/answered', name: 'days', value: 40, from: '2026-01-01', to: null, who: 'x', why: 'y'}
  const {evaluations} = await evaluateSubjects(catalogue, 'matter', subjects, {
    asOf,
    calendar: songkranCalendar,
    officeParameters: [own],
  })
  t.like(evaluations[0], {outcome: 'due', dueOn: '2027-02-10', parameters: {days: 40}})
})

test('the outcome is not applicable when no version of the rule is in force', async (t) => {
  const past = buildVersionedCatalogue([{onDay: 'receivedOn', to: '2020-12-31'}])
  const subjects = [{id: '1', facts: {receivedOn: '2027-01-01', answeredOn: null}}]
  const {evaluations} = await evaluateSubjects(past, 'matter', subjects, {asOf, calendar: songkranCalendar})
  t.like(evaluations[0], {id: '1', outcome: 'not-applicable', version: null, fingerprint: null})
})

test('a long evaluation yields to the event loop and reports its progress', async (t) => {
  const subjects = Array.from({length: 20_000}, (_, place) => ({
    id: String(place),
    facts: {receivedOn: '2027-01-01', answeredOn: place % 10 === 0 ? null : '2027-01-02'},
  }))
  let turns = 0
  let running = true
  const turn = () => {
    turns += 1
    if (running) setImmediate(turn)
  }
  setImmediate(turn)
  const told: number[] = []
  const {evaluations} = await evaluateSubjects(catalogue, 'matter', subjects, {
    asOf,
    calendar: songkranCalendar,
    onProgress: (done, of) => told.push(done / of),
  })
  running = false
  t.is(evaluations.length, subjects.length)
  t.true(turns > 1)
  t.deepEqual(
    told,
    told.toSorted((left, right) => left - right),
  )
  t.is(told.at(-1), 1)
})
