import test from 'ava'
import type {Outcome} from '#core/rules'
import type {Catalogue} from '#core/rules/engine'
import {evaluateRule} from '#core/rules/engine/evaluate.ts'
import {buildTestCatalogue, type Json, minimalOutcomeMessages, songkranCalendar} from './matter.ts'

const sound = buildTestCatalogue({})

const judged = (facts: Json, asOf: string, catalogue: Catalogue = sound) =>
  evaluateRule(catalogue, 'interior/answered', {asOf, facts, calendar: songkranCalendar})

const outcomeOf = async (facts: Json, asOf: string, catalogue: Catalogue = sound) =>
  (await judged(facts, asOf, catalogue)).outcome

test('a rule’s outcome is `met` when the required action was done by the deadline', async (t) => {
  t.is(await outcomeOf({receivedOn: '2027-01-01', answeredOn: '2027-01-16'}, '2027-02-01'), 'met')
})

test('a duty is due up to and including its deadline, and a holiday does not extend the deadline', async (t) => {
  const facts = {receivedOn: '2027-03-31', answeredOn: null}
  t.like(await judged(facts, '2027-04-15'), {outcome: 'due', dueOn: '2027-04-15'})
  t.like(await judged(facts, '2027-04-16'), {outcome: 'breached', dueOn: '2027-04-15'})
})

test('a rule’s outcome is `breached` when the required action was done after the deadline', async (t) => {
  t.is(await outcomeOf({receivedOn: '2027-01-01', answeredOn: '2027-01-17'}, '2027-02-01'), 'breached')
})

test('a rule is not applicable when its triggering event has not happened', async (t) => {
  t.is(await outcomeOf({receivedOn: null}, '2027-01-15'), 'not-applicable')
})

test('an unrecorded fact makes the outcome undecided, and is listed as missing', async (t) => {
  t.like(await judged({receivedOn: '2027-01-01'}, '2027-01-02'), {
    outcome: 'undecided',
    missing: {facts: ['answeredOn'], holidayYears: []},
  })
  t.like(await judged({answeredOn: null}, '2027-01-02'), {
    outcome: 'undecided',
    missing: {facts: ['receivedOn'], holidayYears: []},
  })
})

test('a rule that does not apply reports no missing facts', async (t) => {
  t.deepEqual((await judged({receivedOn: null}, '2027-01-15')).missing, {facts: [], holidayYears: []})
})

test('an event dated after the check date is treated as not having happened', async (t) => {
  t.is(await outcomeOf({receivedOn: '2027-01-01', answeredOn: '2027-01-10'}, '2027-01-09'), 'due')
  t.is(await outcomeOf({receivedOn: '2027-01-01', answeredOn: '2027-01-10'}, '2027-01-10'), 'met')
  t.is(await outcomeOf({receivedOn: '2027-01-10', answeredOn: null}, '2027-01-09'), 'not-applicable')
})

test('a fact declared as a planned date is used even when it is in the future', async (t) => {
  const catalogue = buildTestCatalogue(
    {
      parameters: {},
      settings: [],
      requires: {all: [{fact: 'answeredOn', operator: 'onOrBefore', value: {fact: 'endsOn'}}]},
      dueOn: {fact: 'endsOn'},
    },
    minimalOutcomeMessages,
  )
  t.like(await judged({receivedOn: '2027-01-01', answeredOn: null, endsOn: '2027-06-30'}, '2027-01-02', catalogue), {
    outcome: 'due',
    dueOn: '2027-06-30',
  })
})

test('the reasons name each comparison with the values compared', async (t) => {
  const {reasons} = await judged({receivedOn: '2027-01-01', answeredOn: null}, '2027-02-01')
  t.deepEqual(reasons, [
    {fact: 'receivedOn', operator: 'known', expected: true, actual: '2027-01-01', holds: true},
    {fact: 'answeredOn', operator: 'onOrBefore', expected: '2027-01-16', actual: null, holds: false},
  ])
})

test('a comparison with an unrecorded fact is neither true nor false', async (t) => {
  const {reasons} = await judged({receivedOn: '2027-01-01'}, '2027-02-01')
  t.deepEqual(reasons[1], {
    fact: 'answeredOn',
    operator: 'onOrBefore',
    expected: '2027-01-16',
    actual: null,
    holds: null,
  })
})

test('the result includes the rule’s version, fingerprint and parameters', async (t) => {
  const answer = await judged({receivedOn: null}, '2027-01-15')
  t.like(answer, {rule: 'interior/answered', version: '2020-01-01', parameters: {days: 15}})
  t.is(answer.fingerprint, sound.rules.get('interior/answered')!.versions[0]!.fingerprint)
})

/** Builds a catalogue whose only rule always applies and has these `requires` conditions. */
const requiring = (requires: Json, parameters: Json = {}) =>
  buildTestCatalogue({requires, parameters, settings: [], applies: undefined, dueOn: undefined}, minimalOutcomeMessages)

const yes = {urgent: true}
const no = {urgent: false}
const urgent = {fact: 'urgent', operator: 'equal', value: true}
const praise = {fact: 'kind', operator: 'equal', value: 'praise'}
const noMeeting = {fact: 'meetings', operator: 'equal', value: 0}

test('when some facts are missing, an `all` group fails if any condition is false, an `any` group passes if any is true, and otherwise the outcome is undecided', async (t) => {
  const all = requiring({all: [urgent, noMeeting]})
  const any = requiring({any: [urgent, noMeeting]})
  const day = '2027-01-15'
  t.deepEqual(await Promise.all([yes, no, {}].map((facts) => outcomeOf(facts, day, all))), [
    'undecided',
    'breached',
    'undecided',
  ])
  t.deepEqual(await Promise.all([yes, no, {}].map((facts) => outcomeOf(facts, day, any))), [
    'met',
    'undecided',
    'undecided',
  ])
  t.is(await outcomeOf({...no, meetings: 0}, day, any), 'met')
  t.is(await outcomeOf({...yes, meetings: 1}, day, all), 'breached')
})

test('an unmet rule without a deadline is reported as `breached` immediately, never as `due`', async (t) => {
  t.like(await judged(no, '2027-01-15', requiring({all: [urgent]})), {outcome: 'breached', dueOn: null})
})

test('an omitted fact takes its declared default value', async (t) => {
  t.is(await outcomeOf({}, '2027-01-15', requiring({all: [praise]})), 'breached')
})

test('blank text in a nullable fact is treated as null', async (t) => {
  const catalogue = requiring({all: [{fact: 'routedTo', operator: 'known', value: true}]})
  for (const routedTo of ['', '  ', null]) t.is(await outcomeOf({routedTo}, '2027-01-15', catalogue), 'breached')
  t.is(await outcomeOf({routedTo: 'other'}, '2027-01-15', catalogue), 'met')
})

test('each comparison operator gives the expected outcome', async (t) => {
  const cases: [Json, Json, Outcome][] = [
    [{fact: 'weight', operator: 'lessThan', value: {fact: 'otherWeight'}}, {weight: 4.48, otherWeight: 4.49}, 'met'],
    [
      {fact: 'weight', operator: 'lessThan', value: {fact: 'otherWeight'}},
      {weight: 4.48, otherWeight: 4.48},
      'breached',
    ],
    [
      {fact: 'weight', operator: 'lessThanInclusive', value: {fact: 'otherWeight'}},
      {weight: 4.48, otherWeight: 4.48},
      'met',
    ],
    [
      {fact: 'weight', operator: 'greaterThan', value: {fact: 'otherWeight'}},
      {weight: 4.48, otherWeight: 4.48},
      'breached',
    ],
    [{fact: 'meetings', operator: 'greaterThanInclusive', value: {fact: 'weight'}}, {meetings: 3, weight: 2.5}, 'met'],
    [{fact: 'endsOn', operator: 'before', value: {fact: 'asOf'}}, {endsOn: '2027-01-15'}, 'breached'],
    [{fact: 'endsOn', operator: 'after', value: {fact: 'asOf'}}, {endsOn: '2027-01-16'}, 'met'],
    [{fact: 'endsOn', operator: 'onOrAfter', value: '2027-01-16'}, {endsOn: '2027-01-16'}, 'met'],
    [{fact: 'kind', operator: 'notEqual', value: 'praise'}, {kind: 'complaint'}, 'met'],
    [{fact: 'kind', operator: 'noneOf', value: ['praise']}, {kind: 'praise'}, 'breached'],
    [{fact: 'kind', operator: 'oneOf', value: ['praise', 'complaint']}, {kind: 'praise'}, 'met'],
    [{fact: 'duties', operator: 'includesAll', value: ['finance', 'audit']}, {duties: ['audit', 'finance']}, 'met'],
    [{fact: 'duties', operator: 'includesAll', value: ['finance', 'audit']}, {duties: ['audit']}, 'breached'],
    [{fact: 'duties', operator: 'includesNone', value: ['finance']}, {duties: []}, 'met'],
    [{fact: 'duties', operator: 'includesNone', value: ['finance']}, {duties: ['audit', 'finance']}, 'breached'],
  ]
  for (const [condition, facts, outcome] of cases)
    t.is(await outcomeOf(facts, '2027-01-15', requiring({all: [condition]})), outcome, JSON.stringify(condition))
})

test('weights are added as decimals, not as floating point', async (t) => {
  const total = {fact: 'sum', params: {of: ['weight', 'otherWeight']}, operator: 'equal', value: {parameter: 'total'}}
  const catalogue = requiring({all: [total]}, {total: 0.3})
  t.is(await outcomeOf({weight: 0.1, otherWeight: 0.2}, '2027-01-15', catalogue), 'met')
  t.is(await outcomeOf({weight: 0.1, otherWeight: 0.21}, '2027-01-15', catalogue), 'breached')
  t.is(await outcomeOf({weight: 0.1}, '2027-01-15', catalogue), 'undecided')
})

test('concurrent evaluations do not affect each other', async (t) => {
  const days = Array.from({length: 64}, (_, place) => (place % 2 === 0 ? null : '2027-01-05'))
  const outcomes = await Promise.all(
    days.map((answeredOn) => outcomeOf({receivedOn: '2027-01-01', answeredOn}, '2027-03-01')),
  )
  t.deepEqual(
    outcomes,
    days.map((answeredOn) => (answeredOn ? 'met' : 'breached')),
  )
})
