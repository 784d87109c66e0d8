import test from 'ava'
import type {Catalogue} from '#core/rules/engine'
import {evaluateRule} from '#core/rules/engine/evaluate.ts'
import {buildTestCatalogue, type Json, minimalOutcomeMessages, songkranCalendar} from './matter.ts'

const judged = (facts: Json, asOf: string, catalogue: Catalogue) =>
  evaluateRule(catalogue, 'interior/answered', {asOf, facts, calendar: songkranCalendar})

const outcomeOf = async (facts: Json, asOf: string, catalogue: Catalogue) =>
  (await judged(facts, asOf, catalogue)).outcome

const yes = {urgent: true}
const no = {urgent: false}
const urgent = {fact: 'urgent', operator: 'equal', value: true}

const workingDay = buildTestCatalogue(
  {
    parameters: {workingDays: 1},
    settings: [],
    requires: {all: [{fact: 'answeredOn', operator: 'known', value: true}]},
    dueOn: {than: 'receivedOn', workingDays: 'workingDays'},
  },
  minimalOutcomeMessages,
)

test('a deadline in working days skips weekends and holidays', async (t) => {
  const facts = {receivedOn: '2027-04-12', answeredOn: null}
  t.like(await judged(facts, '2027-04-12', workingDay), {outcome: 'due', dueOn: '2027-04-16'})
})

test('a working-day deadline in a year without a holiday table is undecided, and the result names that year', async (t) => {
  const facts = {receivedOn: '2027-12-31', answeredOn: null}
  t.like(await judged(facts, '2028-02-01', workingDay), {
    outcome: 'undecided',
    dueOn: null,
    missing: {facts: [], holidayYears: [2028]},
  })
  t.is(await outcomeOf({...facts, answeredOn: '2028-01-05'}, '2028-02-01', workingDay), 'met')
})

test('if the event that starts a period has not happened, the result has no due date and a comparison with the period’s end is false', async (t) => {
  const known = {all: [{fact: 'answeredOn', operator: 'known', value: true}]}
  const deadline = buildTestCatalogue({applies: undefined, requires: known}, minimalOutcomeMessages)
  t.like(await judged({receivedOn: null, answeredOn: null}, '2027-01-15', deadline), {outcome: 'breached', dueOn: null})
  const comparison = buildTestCatalogue({applies: undefined, dueOn: undefined}, minimalOutcomeMessages)
  t.is(await outcomeOf({receivedOn: null, answeredOn: '2027-01-02'}, '2027-01-15', comparison), 'breached')
})

test('a deadline in months falls on the same day of the month, or on the last day of a shorter month', async (t) => {
  const catalogue = buildTestCatalogue(
    {
      parameters: {months: 1},
      settings: [],
      requires: {all: [{fact: 'answeredOn', operator: 'known', value: true}]},
      dueOn: {than: 'receivedOn', months: 'months'},
    },
    minimalOutcomeMessages,
  )
  t.is((await judged({receivedOn: '2027-01-31', answeredOn: null}, '2027-02-01', catalogue)).dueOn, '2027-02-28')
})

test('with a `dayBefore` deadline, acting on the reference date itself is too late', async (t) => {
  const eve = {fact: 'dayBefore', params: {day: 'endsOn'}}
  const catalogue = buildTestCatalogue(
    {
      parameters: {},
      settings: [],
      requires: {all: [{fact: 'answeredOn', operator: 'onOrBefore', value: eve}]},
      applies: undefined,
      dueOn: eve,
    },
    minimalOutcomeMessages,
  )
  const facts = {endsOn: '2026-10-01', answeredOn: null}
  t.like(await judged(facts, '2026-09-30', catalogue), {outcome: 'due', dueOn: '2026-09-30'})
  t.is(await outcomeOf(facts, '2026-10-01', catalogue), 'breached')
  t.is(await outcomeOf({...facts, answeredOn: '2026-09-30'}, '2026-10-05', catalogue), 'met')
  t.is(await outcomeOf({...facts, answeredOn: '2026-10-01'}, '2026-10-05', catalogue), 'breached')
  t.is((await judged({...facts, endsOn: '2028-03-01'}, '2026-10-05', catalogue)).dueOn, '2028-02-29')
  t.is((await judged({...facts, endsOn: '2027-03-01'}, '2026-10-05', catalogue)).dueOn, '2027-02-28')
  t.is((await judged({...facts, endsOn: '2027-01-01'}, '2026-10-05', catalogue)).dueOn, '2026-12-31')
  t.like(await judged({...facts, endsOn: null}, '2026-10-05', catalogue), {outcome: 'breached', dueOn: null})
  t.like(await judged({answeredOn: null}, '2026-10-05', catalogue), {
    outcome: 'undecided',
    missing: {facts: ['endsOn'], holidayYears: []},
  })
})

const staged = buildTestCatalogue(
  {
    parameters: {days: 15, more: 30},
    settings: [],
    requires: {all: [{fact: 'answeredOn', operator: 'known', value: true}]},
    tooLateWhen: {all: [{fact: 'meetings', operator: 'greaterThan', value: 0}]},
    dueOn: [
      {when: {all: [urgent]}, than: 'receivedOn', days: 'days'},
      {than: 'receivedOn', days: 'more'},
    ],
  },
  minimalOutcomeMessages,
)

test('a deadline can depend on other facts, and the outcome is undecided if they are unrecorded', async (t) => {
  const facts = {receivedOn: '2027-01-01', answeredOn: null, meetings: 0}
  t.is((await judged({...facts, ...yes}, '2027-01-02', staged)).dueOn, '2027-01-16')
  t.is((await judged({...facts, ...no}, '2027-01-02', staged)).dueOn, '2027-01-31')
  t.like(await judged(facts, '2027-01-02', staged), {
    outcome: 'undecided',
    missing: {facts: ['urgent'], holidayYears: []},
  })
})

test('a rule is breached before its deadline once its `tooLateWhen` condition holds', async (t) => {
  const facts = {receivedOn: '2027-01-01', answeredOn: null, ...no}
  t.is(await outcomeOf({...facts, meetings: 1}, '2027-01-02', staged), 'breached')
  t.is(await outcomeOf(facts, '2027-01-02', staged), 'undecided')
  t.is(await outcomeOf(facts, '2027-02-01', staged), 'breached')
})

test('a yearly duty’s outcome is `met` up to and including its next due date, and `breached` afterwards', async (t) => {
  const until = {fact: 'later', params: {than: 'answeredOn', years: 'years'}}
  const catalogue = buildTestCatalogue(
    {
      parameters: {years: 1},
      settings: [],
      applies: undefined,
      requires: {all: [{fact: 'asOf', operator: 'onOrBefore', value: until}]},
      dueOn: undefined,
      nextOn: until,
    },
    minimalOutcomeMessages,
  )
  t.like(await judged({answeredOn: '2026-01-15'}, '2027-01-15', catalogue), {outcome: 'met', nextOn: '2027-01-15'})
  t.like(await judged({answeredOn: '2026-01-15'}, '2027-01-16', catalogue), {outcome: 'breached', nextOn: null})
})
