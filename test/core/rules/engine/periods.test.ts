import test from 'ava'
import type {Catalogue, OfficeDefinedParameterValue} from '#core/rules/engine'
import {evaluateRule} from '#core/rules/engine/evaluate.ts'
import {
  buildTestCatalogue,
  buildVersionedCatalogue,
  type Json,
  minimalOutcomeMessages,
  songkranCalendar,
} from './matter.ts'

const judged = (
  catalogue: Catalogue,
  facts: Json,
  asOf: string,
  officeParameters: OfficeDefinedParameterValue[] = [],
) => evaluateRule(catalogue, 'interior/answered', {asOf, facts, calendar: songkranCalendar, officeParameters})

const old = {from: '2020-01-01', to: '2026-12-31', parameters: {days: 30}}
const recent = {from: '2027-01-01', parameters: {days: 10}}

test('a record is evaluated under the rule version in force on its `onDay` date, not today’s version', async (t) => {
  const onDay = {onDay: 'receivedOn'}
  const catalogue = buildVersionedCatalogue([
    {...recent, ...onDay},
    {...old, ...onDay},
  ])
  t.like(await judged(catalogue, {receivedOn: '2026-12-31', answeredOn: null}, '2027-06-01'), {
    version: '2020-01-01',
    parameters: {days: 30},
    dueOn: '2027-01-30',
  })
  t.like(await judged(catalogue, {receivedOn: '2027-01-01', answeredOn: null}, '2027-06-01'), {
    version: '2027-01-01',
    parameters: {days: 10},
    dueOn: '2027-01-11',
  })
})

test('if the event whose date selects the rule version has not happened yet, the version in force on the deadline is used', async (t) => {
  const onDay = {onDay: 'answeredOn'}
  const catalogue = buildVersionedCatalogue([
    {...old, ...onDay},
    {...recent, ...onDay},
  ])
  const received = (receivedOn: string) => judged(catalogue, {receivedOn, answeredOn: null}, '2027-06-01')
  t.is((await received('2026-12-01')).version, '2020-01-01')
  t.is((await received('2027-02-01')).version, '2027-01-01')
})

test('a new, shorter deadline does not apply if it would fall before its version came into force', async (t) => {
  const catalogue = buildVersionedCatalogue([old, recent])
  t.like(await judged(catalogue, {receivedOn: '2026-12-15', answeredOn: null}, '2027-01-05'), {
    version: '2020-01-01',
    outcome: 'due',
    dueOn: '2027-01-14',
  })
})

test('a rule is not applicable before its first version or in a gap between versions', async (t) => {
  const onDay = {onDay: 'receivedOn'}
  const catalogue = buildVersionedCatalogue([
    {...old, ...onDay, to: '2025-12-31'},
    {...recent, ...onDay},
  ])
  for (const receivedOn of ['2019-12-31', '2026-06-01'])
    t.like(await judged(catalogue, {receivedOn, answeredOn: null}, '2027-06-01'), {
      outcome: 'not-applicable',
      version: null,
      reasons: [],
    })
})

test('if the date that selects the rule version is unknown, the outcome is undecided unless all versions give the same outcome', async (t) => {
  const params = {onDay: 'endsOn', applies: {all: [{fact: 'urgent', operator: 'equal', value: true}]}}
  const requires = {all: [{fact: 'meetings', operator: 'greaterThanInclusive', value: {parameter: 'meetings'}}]}
  const version = {...params, requires, settings: [], dueOn: undefined}
  const catalogue = buildVersionedCatalogue(
    [
      {...version, to: '2026-12-31', parameters: {meetings: 2}},
      {...version, from: '2027-01-01', parameters: {meetings: 4}},
    ],
    minimalOutcomeMessages,
  )
  const outcome = async (facts: Json) => (await judged(catalogue, facts, '2027-06-01')).outcome
  t.is(await outcome({urgent: true, meetings: 5}), 'met')
  t.is(await outcome({urgent: true, meetings: 1}), 'breached')
  t.is(await outcome({urgent: false}), 'not-applicable')
  t.like(await judged(catalogue, {urgent: true, meetings: 3}, '2027-06-01'), {
    outcome: 'undecided',
    missing: {facts: ['endsOn'], holidayYears: []},
  })
})

const own = (changes: Partial<OfficeDefinedParameterValue>): OfficeDefinedParameterValue => ({
  rule: 'interior/answered',
  name: 'days',
  value: 7,
  from: '2027-01-01',
  to: null,
  who: 'hr-head',
  why: 'ประกาศจังหวัด',
  ...changes,
})

test('an office-defined value applies from its start date and appears in the result', async (t) => {
  const catalogue = buildTestCatalogue({onDay: 'receivedOn'})
  const facts = (receivedOn: string) => ({receivedOn, answeredOn: null})
  const before = await judged(catalogue, facts('2026-12-31'), '2027-06-01', [own({})])
  const after = await judged(catalogue, facts('2027-01-01'), '2027-06-01', [own({})])
  t.like(before, {parameters: {days: 15}, dueOn: '2027-01-15'})
  t.like(after, {parameters: {days: 7}, dueOn: '2027-01-08'})
  t.not(before.fingerprint, after.fingerprint)
})

test('an office-defined value applies up to and including its end date', async (t) => {
  const catalogue = buildTestCatalogue({onDay: 'receivedOn'})
  const limited = [own({to: '2027-01-31'})]
  const days = async (receivedOn: string) =>
    (await judged(catalogue, {receivedOn, answeredOn: null}, '2027-06-01', limited)).parameters
  t.deepEqual([await days('2027-01-31'), await days('2027-02-01')], [{days: 7}, {days: 15}])
})

test('of two overlapping office-defined values, the one with the later start date applies', async (t) => {
  const catalogue = buildTestCatalogue({onDay: 'receivedOn'})
  const both = [own({from: '2027-02-01', value: 5}), own({})]
  const days = async (receivedOn: string) =>
    (await judged(catalogue, {receivedOn, answeredOn: null}, '2027-06-01', both)).parameters
  t.deepEqual([await days('2027-01-31'), await days('2027-02-01')], [{days: 7}, {days: 5}])
})

test('the office cannot override a parameter that is not listed in `settings`', async (t) => {
  const catalogue = buildTestCatalogue({onDay: 'receivedOn', settings: []})
  const {parameters} = await judged(catalogue, {receivedOn: '2027-01-05', answeredOn: null}, '2027-06-01', [own({})])
  t.deepEqual(parameters, {days: 15})
})

test('an office-defined value applies on its start date, even if that is the last day of a rule version', async (t) => {
  const onDay = {onDay: 'receivedOn', settings: ['days']}
  const catalogue = buildVersionedCatalogue([
    {...old, ...onDay},
    {...recent, ...onDay},
  ])
  const own = {rule: 'interior/answered', name: 'days', value: 7, who: 'หัวหน้า', why: 'คำสั่งจังหวัด'}
  const judgedOn = (receivedOn: string) =>
    judged(catalogue, {receivedOn, answeredOn: null}, '2027-06-01', [{...own, from: '2026-12-31', to: '2026-12-31'}])
  t.like(await judgedOn('2026-12-30'), {parameters: {days: 30}})
  t.like(await judgedOn('2026-12-31'), {parameters: {days: 7}, version: '2020-01-01'})
  t.like(await judgedOn('2027-01-01'), {parameters: {days: 10}})
})
