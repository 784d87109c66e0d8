import test from 'ava'
import * as fc from 'fast-check'
import {type SuppressibleCount, suppressSmallCounts} from '#lib'
import {complaintCategories} from '#modules/integrity'
import {complaintChannels} from '#modules/integrity/docket/docket.ts'
import {maskSmallComplaintCounts} from '#modules/integrity/statistics/small-numbers.ts'
import {
  type CountBreakdown,
  calculateComplaintFigures,
  type DocketStatisticsInput,
} from '#modules/integrity/statistics/statistics.ts'

test('suppressing a small count also suppresses the next smallest count and any zeros', (t) => {
  t.deepEqual(suppressSmallCounts([9, 0, 2, 6], 5), [9, null, null, null])
  t.deepEqual(suppressSmallCounts([9, 0, 2, 4], 5), [9, null, null, null])
  t.deepEqual(suppressSmallCounts([9, 0, 0, 6], 5), [9, 0, 0, 6])
})

const complaint = fc.record({
  category: fc.oneof(fc.constantFrom('corruption', 'duty'), fc.constantFrom(...complaintCategories)),
  channel: fc.constantFrom(...complaintChannels.slice(0, 3)),
  receivedOn: fc.constantFrom('2025-10-05', '2025-10-31', '2025-10-20', '2026-02-01', '2026-09-30'),
  accused: fc.constant([]),
  steps: fc.constantFrom(
    [],
    ...Array(3).fill([{kind: 'screened', accusedId: null, onDay: '2026-09-30', details: {end: 'closed'}}]),
  ),
})

const sum = (counts: SuppressibleCount[]) => counts.reduce<number>((all, count) => all + (count ?? 0), 0)

test('apart from the yearly totals, no small number is shown or can be found by subtraction', async (t) => {
  const complaints = fc.oneof(...[12, 70].map((maxLength) => fc.array(complaint, {maxLength, size: 'max'})))
  const holds = fc.property(complaints, fc.integer({min: 3, max: 7}), (read, least) => {
    const shown = maskSmallComplaintCounts(
      calculateComplaintFigures(read as unknown as DocketStatisticsInput[], 2569, '2026-09-30'),
      least,
    )
    const {months, ...year} = shown.corruption
    const counts = ({rows}: CountBreakdown) => rows.map(({count}) => count)
    const remainder = (total: SuppressibleCount, parts: SuppressibleCount[]) =>
      total === null || sum(parts) === 0 ? null : total - sum(parts)
    const byCategory = counts(shown.category)
    const [pending = null, ...finished] = counts(shown.outcome)
    const known = [
      ...[shown.category, shown.channel, shown.outcome, shown.penalty].flatMap((table) => [
        table.total,
        ...counts(table),
      ]),
      ...[shown.channel, shown.outcome, shown.penalty].map((table) => remainder(table.total, counts(table))),
      remainder(shown.category.total, [year.total]),
      remainder(shown.category.total, year.total === null ? byCategory : [year.total, ...byCategory.slice(2)]),
      remainder(year.total, byCategory.slice(0, 2)),
      remainder(pending, [year.pending]),
      year.total === shown.outcome.total ? remainder(year.finished, finished) : null,
      ...(['total', 'finished', 'pending'] as const).flatMap((name) => {
        const column = months.map((month) => month[name])
        return [...column, remainder(year[name], column)]
      }),
    ]
    const isSafe = (count: SuppressibleCount, minimum: number) => count === null || count === 0 || count >= minimum
    return (
      known.every((count) => isSafe(count, least)) &&
      isSafe(year.total, 3) &&
      [year.finished, year.pending].every((count) => isSafe(count, 2)) &&
      [year, ...months].every((row) => (row.finished === null) === (row.pending === null))
    )
  })
  await t.notThrowsAsync(fc.assert(holds, {seed: 2570, numRuns: 500}))
})
