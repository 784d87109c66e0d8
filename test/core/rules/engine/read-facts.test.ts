import test from 'ava'
import {parseSubjectFacts} from '#core/rules/engine'
import {evaluateRule} from '#core/rules/engine/evaluate.ts'
import {Refusal} from '#lib'
import {meetingFactDefinitions} from '#modules/committee/meeting/meeting.rule-subject.ts'
import {buildTestCatalogue, type Json, songkranCalendar} from './matter.ts'

const sound = buildTestCatalogue({})

const refusalOf = async (facts: unknown, asOf: unknown = '2027-01-15') => {
  try {
    await evaluateRule(sound, 'interior/answered', {asOf: asOf as string, facts, calendar: songkranCalendar})
    return []
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return error.problems.map(({field, message}) => `${field}: ${message.key}`)
  }
}

test('all invalid facts are reported together, each by name', async (t) => {
  t.deepEqual(
    await refusalOf({anweredOn: null, receivedOn: '2027-02-29', meetings: -1, urgent: 'yes', kind: 'blame'}),
    [
      'anweredOn: rules.input.unknownFactNear',
      'receivedOn: rules.input.impossibleDay',
      'meetings: rules.input.wrong-int',
      'urgent: rules.input.wrong-flag',
      'kind: rules.input.outsideSet',
    ],
  )
})

test('null is rejected for a count, number, flag, list or non-nullable text', async (t) => {
  for (const name of ['meetings', 'weight', 'urgent', 'duties', 'name', 'kind'])
    t.deepEqual(await refusalOf({[name]: null}), [`${name}: rules.input.neverNull`])
})

test('a fact value of the wrong type or format is rejected', async (t) => {
  const wrong: [Json, string][] = [
    [{receivedOn: 20270115}, 'receivedOn: rules.input.wrong-date'],
    [{receivedOn: '2570-01-15'}, 'receivedOn: rules.input.buddhistYear'],
    [{receivedOn: '2027-1-5'}, 'receivedOn: rules.input.impossibleDay'],
    [{receivedOn: ''}, 'receivedOn: rules.input.impossibleDay'],
    [{meetings: 1.5}, 'meetings: rules.input.wrong-int'],
    [{meetings: '1'}, 'meetings: rules.input.wrong-int'],
    [{weight: Number.NaN}, 'weight: rules.input.wrong-number'],
    [{name: 7}, 'name: rules.input.wrong-text'],
    [{duties: 'audit'}, 'duties: rules.input.wrong-list'],
    [{duties: ['audit', 'golf']}, 'duties: rules.input.outsideSet'],
    [{kind: ''}, 'kind: rules.input.outsideSet'],
    [{toString: 1}, 'toString: rules.input.unknownFact'],
  ]
  for (const [facts, problem] of wrong) t.deepEqual(await refusalOf(facts), [problem])
  t.deepEqual(await refusalOf([]), ['facts: rules.input.notFacts'])
  t.deepEqual(await refusalOf({}, '2027-13-01'), ['asOf: rules.input.impossibleDay'])
  t.deepEqual(await refusalOf({}, null), ['asOf: rules.input.noAsOf'])
})

test('id, label and unitId are accepted alongside a subject’s facts', async (t) => {
  t.deepEqual(await refusalOf({id: '01', label: 'x', unitId: null}), [])
})

test('an unknown rule ID is rejected with the closest match as a suggestion', async (t) => {
  const error = await t.throwsAsync(
    evaluateRule(sound, 'interior/answerd', {asOf: '2027-01-15', facts: {}, calendar: songkranCalendar}),
    {
      instanceOf: Refusal,
    },
  )
  t.deepEqual(error!.reason, {
    key: 'rules.input.unknownRuleNear',
    values: {rule: 'interior/answerd', meant: 'interior/answered'},
  })
})

test('a count above its total is rejected, such as five members present out of four', (t) => {
  const read = (members: number) => parseSubjectFacts(meetingFactDefinitions, {members, present: 5}, '2027-01-15')
  t.true(read(5).ok)
  const refused = read(4)
  t.deepEqual(refused.ok ? [] : refused.problems.map(({field, message}) => `${field}: ${message.key}`), [
    'present: rules.input.moreThan',
  ])
})
