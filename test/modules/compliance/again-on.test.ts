import test from 'ava'
import * as fc from 'fast-check'
import type {Facts, Rule, Subject} from '#core/rules'
import {
  type Catalogue,
  evaluateCompiledRule,
  listRulePeriods,
  loadCatalogue,
  type OfficeDefinedParameterValue,
} from '#core/rules/engine'
import {readCatalogue} from '#core/rules/engine/catalogue.ts'
import {serialiseRuleResultGrounds} from '#modules/compliance/grounds.ts'
import {
  dailyRecheckSentinelDate,
  findNextFactChangeDate,
  nextRecheckDate,
  snapshotFacts,
} from '#modules/compliance/recheck-date.ts'
import {addDays, buildDefaultHolidayCalendar, type Day, daysBetween, fiscalYearEnd, fiscalYearOf} from '#thai'
import {allRuleSubjects} from '../../support/modules/compliance/subjects.ts'
import {getPropertyTestRunCount} from '../../support/property-runs.ts'

const calendar = buildDefaultHolidayCalendar()
const asOf = '2026-11-15'
const near = fc.integer({min: -40, max: 40}).map((days) => addDays(asOf, days))
const perhaps = <T>(value: fc.Arbitrary<T>) => fc.oneof(value, fc.constant(null), fc.constant(undefined))

/**
 * A record type that exists only for this test. Its compliance rules cover every way in which a rule can depend on the
 * date.
 */
const errand: Subject = {
  name: 'errand',
  label: {th: 'ธุระ', en: 'errand'},
  facts: {
    begunOn: {type: 'date', label: {th: 'วันเริ่ม', en: 'begun on'}},
    doneOn: {type: 'date', label: {th: 'วันเสร็จ', en: 'done on'}},
    plannedOn: {type: 'date', plan: true, label: {th: 'วันตามแผน', en: 'planned on'}},
    urgent: {type: 'flag', label: {th: 'เร่งด่วน', en: 'urgent'}},
  },
  terms: {
    yearEnd: {
      gives: 'date',
      params: {of: {from: 'fact', type: 'date'}},
      compute: ({of}) => fiscalYearEnd(fiscalYearOf(of as Day)),
    },
  },
}

const written = (name: string, versions: object[]) => {
  const labels = {th: name, en: name}
  const rule = {
    id: `interior/${name}`,
    subject: 'errand',
    title: labels,
    severity: 'low',
    citation: {instrument: 'x', clause: null, certainty: 'doubtful', fact: 'X-1', reviewBy: '2027-09-30'},
    versions,
    remedy: labels,
    sentences: {met: labels, due: labels, breached: labels, 'not-applicable': labels},
  }
  const cases = [1, 2, 3, 4].map((each) => ({name: String(each), asOf, facts: {}, expect: 'undecided'}))
  return [
    {path: `interior/${name}.json`, text: JSON.stringify(rule)},
    {path: `interior/${name}.cases.json`, text: JSON.stringify(cases)},
  ]
}

const begun = {fact: 'begunOn', operator: 'known', value: true}
const done = {fact: 'doneOn', operator: 'known', value: true}
const within = (days: string) => ({fact: 'later', params: {than: 'begunOn', days}})
const version = {from: '2000-01-01', to: null, parameters: {days: 10}, settings: ['days']}

const errands = readCatalogue(
  [
    ...written('due-by-days', [
      {...version, applies: {all: [begun]}, requires: {all: [done]}, dueOn: {than: 'begunOn', days: 'days'}},
    ]),
    ...written('working-days-when-urgent', [
      {
        ...version,
        parameters: {days: 10, workingDays: 3},
        settings: ['days', 'workingDays'],
        applies: {all: [begun]},
        requires: {all: [done]},
        dueOn: [
          {
            when: {all: [{fact: 'urgent', operator: 'equal', value: true}]},
            than: 'begunOn',
            workingDays: 'workingDays',
          },
          {than: 'begunOn', days: 'days'},
        ],
      },
    ]),
    ...written('day-on-the-left', [
      {
        ...version,
        applies: {all: [begun, {fact: 'asOf', operator: 'after', value: within('days')}]},
        requires: {any: [done, {fact: 'asOf', operator: 'equal', value: {fact: 'plannedOn'}}]},
      },
    ]),
    ...written('day-on-the-right', [
      {
        ...version,
        requires: {
          all: [
            {fact: 'plannedOn', operator: 'known', value: true},
            {fact: 'plannedOn', operator: 'onOrAfter', value: {fact: 'asOf'}},
            {...within('days'), operator: 'before', value: {fact: 'asOf'}},
          ],
        },
        nextOn: {fact: 'plannedOn'},
      },
    ]),
    ...written('day-within-a-term', [
      {
        ...version,
        applies: {all: [begun]},
        requires: {all: [{...within('days'), operator: 'onOrBefore', value: {fact: 'yearEnd', params: {of: 'asOf'}}}]},
      },
    ]),
    ...written('law-changes', [
      {from: '2000-01-01', to: addDays(asOf, 5), requires: {all: [done]}},
      {from: addDays(asOf, 6), to: addDays(asOf, 12), onDay: 'begunOn', requires: {all: [begun]}},
      {...version, from: addDays(asOf, 20), requires: {any: [begun, done]}, dueOn: {than: 'begunOn', days: 'days'}},
    ]),
  ],
  [errand],
)

const errandFacts = fc.record(
  {begunOn: perhaps(near), doneOn: perhaps(near), plannedOn: perhaps(near), urgent: fc.boolean()},
  {requiredKeys: []},
)

const numbers = fc.array(
  fc.record({
    rule: fc.constantFrom(...errands.rules.keys()),
    name: fc.constantFrom('days', 'workingDays'),
    value: fc.integer({min: 1, max: 20}),
    from: near,
    to: fc.constant(null),
    who: fc.constant('x'),
    why: fc.constant('x'),
  }),
  {maxLength: 2},
)

/** Evaluates a rule and serialises every stored part of its result into one string. */
function stored(rule: Rule, input: Facts, day: Day, own: OfficeDefinedParameterValue[]): string {
  const standing = snapshotFacts(rule.subject, input, day, calendar)
  if (!standing) throw new Error('facts that cannot be')
  const evaluation = evaluateCompiledRule(rule, listRulePeriods(rule, own), standing)
  const {outcome, dueOn, nextOn, fingerprint} = evaluation
  return JSON.stringify([outcome, dueOn, nextOn, fingerprint, serialiseRuleResultGrounds(rule, evaluation)])
}

/**
 * Describes each compliance rule whose result changes before the date on which it is due to be rechecked. The list
 * should be empty.
 */
function early(catalogue: Catalogue, input: Facts, on: Day, own: OfficeDefinedParameterValue[] = []): string[] {
  return [...catalogue.rules.values()].flatMap((rule) => {
    const standing = snapshotFacts(rule.subject, input, on, calendar)
    if (!standing) throw new Error('facts that cannot be')
    const again = nextRecheckDate(listRulePeriods(rule, own), standing, findNextFactChangeDate(rule.subject, standing))
    if (again === dailyRecheckSentinelDate) return []
    const today = stored(rule, input, on, own)
    const days = Array.from({length: Math.max(0, daysBetween(on, again ?? addDays(on, 120)))}, (_, at) =>
      addDays(on, at),
    )
    const other = days.find((day) => stored(rule, input, day, own) !== today)
    return other ? [`${rule.id} is another on ${other}, before ${again}`] : []
  })
}

test('a result does not change before its recheck date, for every type of date-dependent rule', async (t) => {
  await fc.assert(
    fc.property(errandFacts, numbers, near, (facts, own, on) => {
      t.deepEqual(early(errands, facts as Facts, on, own), [])
    }),
    {numRuns: getPropertyTestRunCount(150)},
  )
})

const shipped = loadCatalogue('rules', allRuleSubjects)

const rulesAbout = (name: string) => ({
  ...shipped,
  rules: new Map([...shipped.rules].filter(([, {subject}]) => subject.name === name)),
})

test('a result does not change before its recheck date, for every rule about auditors', async (t) => {
  const facts = fc.record({
    otherDuties: fc.subarray(['finance', 'accounting', 'procurement', 'core-mission']),
    committeeDuties: fc.integer({min: 0, max: 2}),
    trainingHoursThisFiscalYear: fc.constantFrom(0, 39.75, 40, 41),
    countsFrom: near.map((day) => addDays(day, -365)),
    yearEndsOn: near,
    doneOn: perhaps(near),
  })
  const catalogue = rulesAbout('auditor')
  await fc.assert(
    fc.property(facts, near, (input, on) => {
      t.deepEqual(early(catalogue, input as Facts, on), [])
    }),
    {numRuns: getPropertyTestRunCount(150)},
  )
})

test('a result does not change before its recheck date, for every rule about officials', async (t) => {
  const catalogue = rulesAbout('official')
  const facts = fc.record(
    {
      nationalId: fc.constantFrom('1234567890121', '1234567890122'),
      birthDate: fc.constantFrom('1966-11-20', '1980-05-01'),
      retiresOn: perhaps(fc.constantFrom('2026-11-20', '2040-10-01')),
      personnelType: fc.constantFrom('ข้าราชการ', 'พนักงานราชการ'),
      onProbationSince: perhaps(fc.integer({min: -300, max: 30}).map((days) => addDays(asOf, days))),
      probationEvaluations: fc.integer({min: 0, max: 3}),
      probationExtended: fc.boolean(),
      absentSince: perhaps(near),
      absenceExcused: fc.boolean(),
      disciplinaryCaseOpenedOn: perhaps(near),
    },
    {requiredKeys: ['nationalId', 'birthDate']},
  )
  await fc.assert(
    fc.property(facts, near, (input, on) => {
      t.deepEqual(early(catalogue, input as Facts, on), [])
    }),
    {numRuns: getPropertyTestRunCount(150)},
  )
})

test('a rule with a value computed from the check date is rechecked every day', (t) => {
  const rule = errands.rules.get('interior/day-within-a-term') as Rule
  const standing = snapshotFacts(errand, {begunOn: '2026-11-01'}, asOf, calendar)
  t.is(standing && nextRecheckDate(listRulePeriods(rule, []), standing, null), dailyRecheckSentinelDate)
})

test('a result that cannot change over time has no recheck date', (t) => {
  const rule = errands.rules.get('interior/due-by-days') as Rule
  const standing = snapshotFacts(errand, {begunOn: null, doneOn: null}, asOf, calendar)
  t.is(standing && nextRecheckDate(listRulePeriods(rule, []), standing, findNextFactChangeDate(errand, standing)), null)
})
