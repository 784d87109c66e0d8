import test from 'ava'
import {modules} from '#app/modules.ts'
import {sentenceOf} from '#core/rules'
import {evaluate} from '#core/rules/engine/evaluate.ts'
import {shippedCatalogue} from '#modules/compliance/catalogue.ts'

test('the day a finding is due is told by a rule that sets no day of its own', async (t) => {
  const catalogue = shippedCatalogue({modules})
  const rule = catalogue.rules.get('internal-auditors/finding-five-parts')
  if (!rule) return t.fail('no such rule')
  const parts = ['hasCriteria', 'hasCondition', 'hasCause', 'hasEffect', 'hasRecommendation', 'ownerNamed']
  const facts = {
    ...Object.fromEntries(parts.map((part) => [part, true])),
    issuedOn: '2026-11-02',
    dueOn: '2027-02-01',
  }
  const evaluation = await evaluate(catalogue, rule.id, {
    asOf: '2027-01-15',
    facts,
    calendar: {holidays: new Map()},
  } as never)
  t.is(evaluation.outcome, 'met')
  t.regex(sentenceOf(rule, evaluation, 'th'), /1 กุมภาพันธ์ พ\.ศ\. 2570/)
})
