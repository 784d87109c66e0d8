import test from 'ava'
import {modules} from '#app/modules.ts'
import {breachState, formatFactValue, formatResultSentence, listRuleComparisons} from '#core/rules'
import {evaluateRule} from '#core/rules/engine/evaluate.ts'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {buildDefaultHolidayCalendar} from '#thai'

test('an explanation states the finding’s due date even though the rule has no deadline of its own', async (t) => {
  const catalogue = loadBuiltInRuleCatalogue({modules})
  const rule = catalogue.rules.get('internal-auditors/finding-five-parts')
  if (!rule) return t.fail('no such rule')
  const parts = ['hasCriteria', 'hasCondition', 'hasCause', 'hasEffect', 'hasRecommendation', 'ownerNamed']
  const facts = {
    ...Object.fromEntries(parts.map((part) => [part, true])),
    issuedOn: '2026-11-02',
    dueOn: '2027-02-01',
  }
  const evaluation = await evaluateRule(catalogue, rule.id, {
    asOf: '2027-01-15',
    facts,
    calendar: {holidays: new Map()},
  } as never)
  t.is(evaluation.outcome, 'met')
  t.regex(formatResultSentence(rule, evaluation, 'th'), /1 กุมภาพันธ์ พ\.ศ\. 2570/)
})

test('for every built-in rule example of a duty done late, the explanation states the date on which it was done, in both languages', async (t) => {
  const catalogue = loadBuiltInRuleCatalogue({modules})
  const undated: string[] = []
  let lateCases = 0
  for (const rule of catalogue.rules.values())
    for (const {name, asOf, facts} of rule.cases.filter(({expect}) => expect === 'breached')) {
      const evaluation = await evaluateRule(catalogue, rule.id, {asOf, facts, calendar: buildDefaultHolidayCalendar()})
      // Empty `facts` are enough here. `breachState` reads them only for a breach without a deadline, which is never
      // classified as late.
      if (breachState(rule, evaluation, {facts: {}, asOf}) !== 'late') continue
      lateCases += 1
      const applies = rule.versions.find(({from}) => from === evaluation.version)?.applies
      const reasons = evaluation.reasons.slice(applies ? listRuleComparisons(applies).length : 0)
      const lateDates = reasons.flatMap(({fact, operator, actual, holds}) => {
        if (holds !== false || actual === null || fact === 'asOf') return []
        if (fact === 'hoursBetween') return [String(facts.notifiedAt)]
        return operator === 'onOrBefore' ? [actual] : []
      })
      for (const lang of ['th', 'en'] as const) {
        const sentence = formatResultSentence(rule, evaluation, lang)
        if (!lateDates.some((date) => sentence.includes(` ${formatFactValue(date, lang)}`)))
          undated.push(`${rule.id}, ${name}: ${sentence}`)
      }
    }
  t.true(lateCases > 60)
  t.deepEqual(undated, [])
})
