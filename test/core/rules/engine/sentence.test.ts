import test from 'ava'
import {formatResultSentence} from '#core/rules'
import type {Catalogue} from '#core/rules/engine'
import {evaluateRule} from '#core/rules/engine/evaluate.ts'
import {
  buildTestCatalogue,
  buildVersionedCatalogue,
  type Json,
  minimalOutcomeMessages,
  songkranCalendar,
} from './matter.ts'

const sound = buildTestCatalogue({})

async function sentences(facts: Json, asOf: string, catalogue: Catalogue = sound) {
  const rule = catalogue.rules.get('interior/answered')!
  const evaluation = await evaluateRule(catalogue, rule.id, {asOf, facts, calendar: songkranCalendar})
  return [formatResultSentence(rule, evaluation, 'th'), formatResultSentence(rule, evaluation, 'en')]
}

test('a result sentence fills in its dates, using the Buddhist Era in Thai', async (t) => {
  t.deepEqual(await sentences({receivedOn: '2027-01-01', answeredOn: null}, '2027-01-05'), [
    'ไทย Received on 1 มกราคม พ.ศ. 2570; answer by 16 มกราคม พ.ศ. 2570.',
    'Received on 1 January 2027; answer by 16 January 2027.',
  ])
})

test('a result sentence can show a comparison’s expected value, and shows null as "none"', async (t) => {
  const [, english] = await sentences({receivedOn: '2027-01-01', answeredOn: null}, '2027-02-05')
  t.is(english, 'Not answered within 15 days, by 16 January 2027; answered: none.')
})

test('an English result sentence has the singular after the number 1', async (t) => {
  const english = async (days: number) => {
    const catalogue = buildTestCatalogue({parameters: {days}})
    return (await sentences({receivedOn: '2027-01-01', answeredOn: null}, '2027-03-05', catalogue))[1] ?? ''
  }
  t.regex(await english(1), /within 1 day,/)
  t.regex(await english(21), /within 21 days,/)
})

test('an undecided result lists the unrecorded facts by their translated labels', async (t) => {
  t.deepEqual(await sentences({receivedOn: '2027-01-01'}, '2027-02-05'), [
    'ข้อมูลไม่พอวินิจฉัย เพราะยังไม่ได้บันทึก: วันตอบ',
    'There is not enough information to determine a result. Not recorded: day answered.',
  ])
})

test('an undecided result names the years without a holiday table', async (t) => {
  const catalogue = buildTestCatalogue(
    {
      parameters: {workingDays: 1},
      settings: [],
      requires: {all: [{fact: 'answeredOn', operator: 'known', value: true}]},
      dueOn: {than: 'receivedOn', workingDays: 'workingDays'},
    },
    minimalOutcomeMessages,
  )
  t.deepEqual(await sentences({receivedOn: '2028-01-03', answeredOn: null}, '2028-02-05', catalogue), [
    'ข้อมูลไม่พอวินิจฉัย เพราะยังไม่มีตารางวันหยุดราชการของปี พ.ศ. 2571',
    'There is not enough information to determine a result. There is no holiday calendar for 2028.',
  ])
})

test('the result sentence says when no version of the rule was in force', async (t) => {
  const catalogue = buildVersionedCatalogue([{onDay: 'receivedOn', to: '2026-01-01'}])
  const [, english] = await sentences({receivedOn: '2027-01-01', answeredOn: null}, '2027-02-05', catalogue)
  t.is(english, 'No version of this rule was in force on the relevant date.')
})

test('booleans, numbers and lists are formatted for reading in a result sentence', async (t) => {
  const text = (names: string) => ({th: names, en: names})
  const requires = {
    any: [
      {fact: 'urgent', operator: 'equal', value: true},
      {fact: 'weight', operator: 'greaterThan', value: {parameter: 'least'}},
      {fact: 'duties', operator: 'includesAll', value: ['finance']},
      {fact: 'kind', operator: 'equal', value: 'praise'},
    ],
  }
  const catalogue = buildTestCatalogue(
    {requires, parameters: {least: 12500.5}, settings: [], applies: undefined, dueOn: undefined},
    {
      sentences: {
        ...minimalOutcomeMessages.sentences,
        breached: text('{{urgent}} | {{weight}} | {{ least }} | {{duties}} | {{expected.duties}} | {{kind}}'),
      },
    },
  )
  const facts = {urgent: false, weight: 4.48, duties: ['audit', 'accounting']}
  t.deepEqual(await sentences(facts, '2027-02-05', catalogue), [
    'ไม่ใช่ | 4.48 | 12,500.5 | audit, accounting | finance | complaint',
    'no | 4.48 | 12,500.5 | audit, accounting | finance | complaint',
  ])
})

const breachedSaying = (breached: Json) =>
  buildTestCatalogue({}, {sentences: {...minimalOutcomeMessages.sentences, breached}} as Json)

test('a result sentence can show the number of days late, counting a leap day correctly', async (t) => {
  const catalogue = breachedSaying({th: 'ช้า {{late.answeredOn}} วัน', en: 'Days late: {{late.answeredOn}}.'})
  t.deepEqual(await sentences({receivedOn: '2027-01-01', answeredOn: '2027-01-17'}, '2027-02-05', catalogue), [
    'ช้า 1 วัน (วันตอบ: 17 มกราคม พ.ศ. 2570)',
    'Days late: 1. Day answered: 17 January 2027.',
  ])
  const [, leap] = await sentences({receivedOn: '2028-02-13', answeredOn: '2028-03-01'}, '2028-03-05', catalogue)
  t.is(leap, 'Days late: 2. Day answered: 1 March 2028.')
  const [, none] = await sentences({receivedOn: '2027-01-01', answeredOn: null}, '2027-02-05', catalogue)
  t.is(none, 'Days late: none.')
})

test('the date of a late action is not appended to a sentence that already contains it', async (t) => {
  const [, english] = await sentences({receivedOn: '2027-01-01', answeredOn: '2027-01-17'}, '2027-02-05')
  t.is(english, 'Not answered within 15 days, by 16 January 2027; answered: 17 January 2027.')
})

test('a rule’s default result message is replaced by the first alternative message whose conditions all match', async (t) => {
  const came = (holds: boolean) => ({fact: 'receivedOn', operator: 'known', holds})
  const inTime = (holds: boolean) => ({fact: 'answeredOn', operator: 'onOrBefore', holds})
  const said = (en: string, ...when: Json[]) => ({when, th: `ไทย ${en}`, en})
  const answer = {receivedOn: '2027-01-01', answeredOn: null}
  const saying = async (...instead: Json[]) =>
    (await sentences(answer, '2027-02-05', breachedSaying({th: 'ปกติ', en: 'plain', instead})))[1]
  t.is(await saying(said('one', came(true), inTime(false))), 'one')
  t.is(await saying(said('one', came(true), inTime(true)), said('two', inTime(false))), 'two')
  t.is(await saying(said('one', came(true)), said('two', inTime(false))), 'one')
  t.is(await saying(said('one', came(false))), 'plain')
})

test('an alternative result message is not used when its condition depends on a fact that is not recorded', async (t) => {
  const requires = {
    all: [
      {fact: 'answeredOn', operator: 'known', value: true},
      {fact: 'routedTo', operator: 'known', value: true},
    ],
  }
  const instead = [true, false].map((holds) => ({
    when: [{fact: 'routedTo', operator: 'known', holds}],
    th: 'อื่น',
    en: String(holds),
  }))
  const catalogue = buildTestCatalogue(
    {requires, parameters: {}, settings: [], dueOn: undefined},
    {sentences: {...minimalOutcomeMessages.sentences, breached: {th: 'ปกติ', en: 'plain', instead}}},
  )
  const facts = {receivedOn: '2027-01-01', answeredOn: null}
  t.is((await sentences(facts, '2027-02-05', catalogue))[1], 'plain')
  t.is((await sentences({...facts, routedTo: null}, '2027-02-05', catalogue))[1], 'false')
})
