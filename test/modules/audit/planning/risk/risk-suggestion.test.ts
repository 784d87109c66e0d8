import test from 'ava'
import * as fc from 'fast-check'
import {buildBudgetRanker, suggestRiskScores} from '#modules/audit/planning/risk/risk-suggestion.ts'

const seeded = {seed: 2571, numRuns: 200}
const clean = {lastAuditedOn: null, openFindings: 0, followed: 0, audits: [], others: [], othersAtAgency: []}
const plain = {fiscalYear: 2571, scale: 5, size: null, last: null}

test('the suggested risk score rises with the number of fiscal years since the last audit', (t) => {
  const of = (lastAuditedOn: string | null) =>
    suggestRiskScores({...plain, track: {...clean, lastAuditedOn}}).operations
  t.deepEqual([null, '2025-09-30', '2025-10-01', '2026-09-30', '2026-10-01'].map(of), [5, 5, 3, 3, 1])
})

test('budgets are classified by size into a lowest, middle and highest third, and equal budgets fall in the same third', (t) => {
  const budgets = [60, 10, null, 30, 20, 50, 40]
  t.deepEqual(budgets.map(buildBudgetRanker(budgets)), [2, 0, null, 1, 0, 2, 1])
  t.deepEqual([7, 7, 7].map(buildBudgetRanker([7, 7, 7])), [0, 0, 0])
  t.is(buildBudgetRanker([1, 2])(2), null)
})

test('an additional finding never lowers a suggested score or takes it above the scale', async (t) => {
  const score = fc.integer({min: 1, max: 3})
  const grounds = fc.record({
    scale: fc.constantFrom(3, 5),
    size: fc.constantFrom(null, 0, 1, 2),
    last: fc.option(
      fc.record({strategy: score, operations: score, finance: score, compliance: score, knowledge: score}),
    ),
    lastAuditedOn: fc.constantFrom(null, '2026-12-01'),
    openFindings: fc.nat(4),
    money: fc.nat(2),
  })
  const holds = fc.property(grounds, ({lastAuditedOn, openFindings, money, ...rest}) => {
    const found = [{id: '', title: '', source: '', agencyId: '', money}]
    const of = (more: object) =>
      suggestRiskScores({...plain, ...rest, track: {...clean, lastAuditedOn, openFindings, ...more}})
    const worse = [{openFindings: openFindings + 1}, {othersAtAgency: found}, {others: found, othersAtAgency: found}]
    return worse.every((more) =>
      (['finance', 'compliance'] as const).every((key) => {
        const was = of({})[key] ?? 0
        const is = of(more)[key] ?? 0
        return is >= was && is <= rest.scale
      }),
    )
  })
  await t.notThrowsAsync(fc.assert(holds, seeded))
})
