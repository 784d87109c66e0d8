import test from 'ava'
import * as fc from 'fast-check'
import type {TortStepKind} from '#modules/audit/follow-up/tort/tables.ts'
import {
  calculateTortAmounts,
  calculateTortStatus,
  listAllowedTortSteps,
  type TortStepSummary,
  type TortTimeLimits,
  tortStages,
} from '#modules/audit/follow-up/tort/tort.ts'
import {addDays} from '#thai'

const limits: TortTimeLimits = {
  reportDays: 1,
  committeeDays: 2,
  inquiryDays: 3,
  rulingDays: 4,
  sendingDays: 5,
  opinionDays: 600,
  orderDays: 7,
  paymentDays: 8,
  rulingYears: 2,
  opinionYears: 1,
  occurredYears: 10,
}
const finding = {damage: 1000, issuedOn: '2024-01-01', receivedOn: '2024-01-05'}
const at = (kind: TortStepKind, onDay: string, more: Partial<TortStepSummary> = {}): TortStepSummary => ({
  ...{kind, onDay, outcome: null, amount: null, occurredOn: null, nextDueOn: null},
  ...more,
})
const standing = (...steps: TortStepSummary[]) => calculateTortStatus(finding, steps, limits)
const inquired = [
  at('reported', '2024-01-10', {amount: 900}),
  at('committee', '2024-01-20'),
  at('inquiry', '2024-02-20'),
]
const liable = at('ruling', '2024-02-29', {outcome: 'liable', amount: 600})
const ordered = [...inquired, liable, at('sent', '2024-03-01'), at('order', '2024-04-01', {amount: 500})]

test('each recorded step of a tort case determines the next step, whose due date comes from the configured time limit', (t) => {
  const opinion = at('opinion', '2024-03-20', {outcome: 'liable', amount: 500})
  const all = [...ordered.slice(0, 5), opinion, ...ordered.slice(5), at('payment', '2024-04-02', {amount: 500})]
  t.deepEqual(
    Array.from({length: all.length + 1}, (_, count) => {
      const {next, due, outstanding} = standing(...all.slice(0, count))
      return [next, due?.on, outstanding]
    }),
    [
      ['report', '2024-01-06', 1000],
      ['committee', '2024-01-12', 900],
      ['inquiry', '2024-01-23', 900],
      ['ruling', '2024-02-24', 900],
      ['sending', '2024-03-05', 600],
      ['opinion', '2025-10-22', 600],
      ['order', '2024-03-27', 500],
      ['payment', '2024-04-09', 500],
      ['closing', undefined, 0],
    ],
  )
})

test('a due date set by a letter overrides the setting, and a partial payment alone does not move the due date', (t) => {
  t.deepEqual(standing(at('reported', '2024-01-10', {nextDueOn: '2024-03-01'})).due, {on: '2024-03-01', by: null})
  const part = at('payment', '2024-05-01', {amount: 100})
  t.is(standing(...ordered, part).due?.on, '2024-04-09')
  t.is(standing(...ordered, {...part, nextDueOn: '2024-06-01'}).due?.on, '2024-06-01')
})

test('no due date falls after the end of a limitation period, and an order to pay stops all limitation periods', (t) => {
  t.deepEqual(standing(...inquired, liable, at('sent', '2025-06-01')).due, {on: '2026-02-28', by: 'rulingYears'})
  t.deepEqual(standing(at('reported', '2024-01-10', {occurredOn: '2014-01-11'})).due, {
    on: '2024-01-11',
    by: 'occurredYears',
  })
  const cleared = [...inquired, at('ruling', '2024-02-29', {outcome: 'not-liable'}), at('sent', '2024-03-01')]
  t.deepEqual(standing(...cleared).limitations, [])
  const differs = at('opinion', '2024-08-01', {outcome: 'liable', amount: 300})
  t.deepEqual(standing(...cleared, differs).limitations, [
    {limit: 'opinionYears', from: '2024-08-01', endsOn: '2025-08-01'},
  ])
  t.deepEqual(standing(...ordered).limitations, [])
})

test('a review opinion on a tort case that arrives after the payment order requires a new order only if it states a different amount', (t) => {
  const opinion = (amount: number) => at('opinion', '2024-09-01', {outcome: 'liable', amount})
  t.like(standing(...ordered, opinion(500)), {next: 'payment', amount: 500})
  t.like(standing(...ordered, opinion(700)), {next: 'order', amount: 500})
})

test('a case closed early has an outstanding amount only if someone was ruled liable', (t) => {
  t.like(standing(...inquired, at('closed', '2024-09-01')), {amount: 0, outstanding: 0})
  t.like(standing(...inquired, liable, at('closed', '2024-09-01')), {amount: 600, outstanding: 600})
})

test('after any sequence of steps, the next step can be recorded and the amounts add up', async (t) => {
  const choices = fc.array(fc.tuple(fc.nat(), fc.integer({min: 1, max: 2000})), {maxLength: 16})
  await fc.assert(
    fc.property(choices, (chosen) => {
      const steps: TortStepSummary[] = []
      let paid = 0
      for (const [pick, sum] of chosen) {
        const possible = listAllowedTortSteps(finding, steps).filter((kind, place) => kind !== 'closed' || place === 0)
        const kind = possible[pick % possible.length]
        if (!kind) break
        const most = kind === 'payment' ? calculateTortAmounts(finding, steps).outstanding : sum
        const amount = ['reported', 'ruling', 'opinion', 'order', 'payment'].includes(kind) ? Math.min(sum, most) : null
        if (kind === 'payment') paid += amount ?? 0
        steps.push(at(kind, addDays('2024-02-01', steps.length), {amount}))
        const now = standing(...steps)
        t.deepEqual([now.recovered, now.outstanding], [paid, Math.max(0, now.amount - paid)])
        t.is(now.next === null, kind === 'closed')
        t.is(now.due === null, now.next === null || now.next === 'closing')
        if (now.next)
          t.is<TortStepKind | undefined, TortStepKind>(listAllowedTortSteps(finding, steps)[0], tortStages[now.next][0])
      }
    }),
    {seed: 51, numRuns: 150},
  )
})
