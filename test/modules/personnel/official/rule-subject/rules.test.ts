import test from 'ava'
import * as fc from 'fast-check'
import {loadCatalogue} from '#core/rules/engine'
import {evaluateRule} from '#core/rules/engine/evaluate.ts'
import {personnelTypes} from '#modules/personnel'
import {officialSubjectDefinition} from '#modules/personnel/official/rule-subject/rule-subject.ts'
import {calculateRetirementDate} from '#modules/personnel/retirement/retirement.ts'
import {addDays, addYears, buildDefaultHolidayCalendar, fiscalYearOf} from '#thai'
import {allRuleSubjects} from '../../../../support/modules/compliance/subjects.ts'

const catalogue = loadCatalogue('rules', allRuleSubjects)
const asOf = '2027-01-15'
const calendar = buildDefaultHolidayCalendar()

/** The input for compliance rules that describes an official who breaches every applicable rule. */
const amiss = {
  nationalId: '1234567890122',
  birthDate: '1990-01-01',
  retiresOn: null,
  onProbationSince: '2026-01-01',
  probationEvaluations: 0,
  probationExtended: false,
  absentSince: '2026-12-01',
  absenceExcused: false,
  disciplinaryCaseOpenedOn: null,
}

for (const rule of [...catalogue.rules.values()].filter(({subject}) => subject === officialSubjectDefinition))
  for (const personnelType of [undefined, ...personnelTypes])
    test(`with non-compliant facts, ${rule.id} is breached only if it covers the staff category (${personnelType ?? 'not specified'})`, async (t) => {
      const civil = personnelType === undefined || personnelType === 'ข้าราชการ'
      const facts = personnelType ? {...amiss, personnelType} : amiss
      const {outcome} = await evaluateRule(catalogue, rule.id, {asOf, facts, calendar})
      t.is(outcome, civil || !rule.id.startsWith('civil-service/') ? 'breached' : 'not-applicable')
    })

test('civil-service rules are not applicable to a permanent employee, even when all other facts are missing', async (t) => {
  for (const rule of catalogue.rules.values()) {
    // Skips rules that do not depend on the staff category, such as those about committees.
    if (!rule.id.startsWith('civil-service/') || !('personnelType' in rule.subject.facts)) continue
    const {outcome} = await evaluateRule(catalogue, rule.id, {asOf, facts: {personnelType: 'ลูกจ้างประจำ'}, calendar})
    t.is(outcome, 'not-applicable')
  }
})

test('an official born on 1 October retires on their 60th birthday, and one born on 2 October retires a year later', (t) => {
  t.is(calculateRetirementDate('1949-10-01', 60), '2009-10-01')
  t.is(calculateRetirementDate('1949-10-02', 60), '2010-10-01')
})

test('the retirement date is the first 1 October on or after the 60th birthday', async (t) => {
  const birthDates = fc.integer({min: 0, max: 36_500}).map((days) => addDays('1930-01-01', days))
  await fc.assert(
    fc.property(birthDates, (birthDate) => {
      const day = calculateRetirementDate(birthDate, 60)
      t.is(day.slice(4), '-10-01')
      t.true(day >= addYears(birthDate, 60))
      t.true(addYears(day, -1) < addYears(birthDate, 60))
      t.is(fiscalYearOf(day), fiscalYearOf(addDays(addYears(birthDate, 60), -1)) + 1)
    }),
  )
})
