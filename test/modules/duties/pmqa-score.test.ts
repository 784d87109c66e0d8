import test from 'ava'
import * as fc from 'fast-check'
import {
  calculatePmqaItemScore,
  calculatePmqaTotals,
  createScoreFraction,
  findPmqaBand,
  roundToHundredths,
  toIndicatorScore,
} from '#modules/duties/pmqa/score.ts'
import list from '../../../rules/duties/pmqa/2569.json' with {type: 'json'}

const {levels} = list.more
const of = (...done: number[]) =>
  calculatePmqaItemScore(
    levels,
    [4, 3, 2].map((all, at) => ({all, done: done[at] ?? 0})),
  )
const worked = [of(4, 2, 1), of(3, 3, 2), of(4, 3, 1), of(4, 0, 0)]

test('criteria met at one level add to the score only if all criteria of the lower levels are met', (t) => {
  t.deepEqual(worked.map(roundToHundredths), [36_667, 22_500, 45_000, 30_000])
})

test('the overall score is the mean of the categories, however many items they have', (t) => {
  const others = [340, 310, 300, 325, 355, 290].map((score, at) => ({
    category: at + 2,
    score: createScoreFraction(score),
  }))
  const {categories, overall} = calculatePmqaTotals([...worked.map((score) => ({category: 1, score})), ...others])
  t.deepEqual([categories.get(1), overall, findPmqaBand(levels, overall)?.name], [33_542, 32_220, 'Basic'])
})

test('a score converts to an indicator by linear interpolation between the targets, and to null below the first target', (t) => {
  const scores = [32_220, 43_500, 29_999, 30_000, 40_000, 47_000, 50_000]
  t.deepEqual(
    scores.map((score) => toIndicatorScore(levels, score)),
    [5555, 8750, null, 5000, 7500, 10_000, 10_000],
  )
  const edges = [29_999, 39_999, 40_000, 46_999, 47_000]
  t.deepEqual(
    edges.map((score) => findPmqaBand(levels, score)?.name),
    [undefined, 'Basic', 'Advance', 'Advance', 'Significance'],
  )
})

test('intermediate scores are not rounded', (t) => {
  // Averaging the rounded scores 366.67 and 300.00 would give 333.34.
  t.is(calculatePmqaTotals([of(4, 2), of(4)].map((score) => ({category: 1, score}))).overall, 33_333)
})

test('levels with `gated: false` add to the score even if a lower level is incomplete', (t) => {
  const open = levels.map((level) => ({...level, gated: false}))
  t.is(
    roundToHundredths(
      calculatePmqaItemScore(open, [
        {done: 3, all: 4},
        {done: 3, all: 3},
        {done: 2, all: 2},
      ]),
    ),
    42_500,
  )
})

test('for any answers, levels above an incomplete level add nothing to the score, and meeting another criterion never lowers it', async (t) => {
  const count = fc
    .integer({min: 1, max: 7})
    .chain((all) => fc.record({all: fc.constant(all), done: fc.oneof(fc.constant(all), fc.nat(all))}))
  const holds = fc.property(fc.tuple(count, count, count), fc.nat(2), (counts, which) => {
    const score = roundToHundredths(calculatePmqaItemScore(levels, counts))
    const [basic, advance, top] = counts.map(({done, all}) => done / all) as [number, number, number]
    const plainly = basic < 1 ? 300 * basic : advance < 1 ? 300 + 100 * advance : 400 + 100 * top
    const more = counts.map(({done, all}, at) => ({all, done: Math.min(all, done + Number(at === which))}))
    return Math.abs(score - plainly * 100) <= 0.5 && roundToHundredths(calculatePmqaItemScore(levels, more)) >= score
  })
  await t.notThrowsAsync(fc.assert(holds, {seed: 40, numRuns: 300}))
})
