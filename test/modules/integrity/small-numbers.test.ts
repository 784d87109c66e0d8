import test from 'ava'
import fc from 'fast-check'
import {type Figure, partsShown} from '#lib'
import {categories} from '#modules/integrity'
import {channels} from '#modules/integrity/docket/docket.ts'
import {withoutSmall} from '#modules/integrity/statistics/small-numbers.ts'
import {type Counted, figuresOf} from '#modules/integrity/statistics/statistics.ts'

test('a small number takes the next one with it, and zeros hide among them', (t) => {
  t.deepEqual(partsShown([9, 0, 2, 6], 5), [9, null, null, null])
  t.deepEqual(partsShown([9, 0, 2, 4], 5), [9, null, null, null])
  t.deepEqual(partsShown([9, 0, 0, 6], 5), [9, 0, 0, 6])
  t.deepEqual(partsShown([9, 1, 6], 5, 2), [null, null, 6])
})

const complaint = fc.record({
  category: fc.oneof(fc.constant('corruption' as const), fc.constantFrom(...categories)),
  channel: fc.constantFrom(...channels.slice(0, 3)),
  receivedOn: fc.constantFrom('2025-10-05', '2025-10-31', '2025-10-20', '2026-02-01', '2026-09-30'),
  accused: fc.constant([]),
  steps: fc.constantFrom(
    [],
    ...Array(3).fill([{kind: 'screened', accusedId: null, onDay: '2026-09-30', details: {end: 'closed'}}]),
  ),
})

const sum = (counts: Figure[]) => counts.reduce<number>((all, count) => all + (count ?? 0), 0)

test('no number below the smallest is shown, or is left when the shown ones are taken from a total', (t) => {
  const complaints = fc.array(complaint, {maxLength: 70, size: 'max'})
  const holds = fc.property(complaints, fc.integer({min: 3, max: 7}), (read, least) => {
    const shown = withoutSmall(figuresOf(read as unknown as Counted[], 2569, '2026-09-30'), least)
    const {months, ...year} = shown.corruption
    const sums: [Figure, Figure[]][] = [
      ...[shown.category, shown.channel, shown.outcome, shown.penalty].map(({total, rows}): [Figure, Figure[]] => [
        total,
        rows.map(({count}) => count),
      ]),
      [shown.category.total, [year.total]],
      [shown.category.total, [year.total, ...shown.category.rows.slice(1).map(({count}) => count)]],
      ...[year, ...months].map(({total, finished, pending}): [Figure, Figure[]] => [total, [finished, pending]]),
      ...(['total', 'finished', 'pending'] as const).map((name): [Figure, Figure[]] => [
        year[name],
        months.map((month) => month[name]),
      ]),
    ]
    const known = sums.flatMap(([total, parts]) => [total, ...parts, total === null ? null : total - sum(parts)])
    return known.every((count) => count === null || count === 0 || count >= least)
  })
  t.notThrows(() => fc.assert(holds, {seed: 2570, numRuns: 500}))
})
