import test from 'ava'
import {averageScoresByStandard, isLowScore} from '#modules/quality/assessment/practice-score.ts'
import type {PracticeScoreTable} from '#modules/quality/assessment/tables.ts'
import type {ScoringScale} from '#modules/quality/standard/standard.ts'

test("a standard's average includes scores of zero, and omits practices that are unscored or do not apply", (t) => {
  const rows = [
    ...['4', '0', '2', 'na', null].map((score) => ({standard: '1000', score})),
    {standard: '1100', score: 'na'},
  ]
  t.deepEqual(
    [...averageScoresByStandard(rows as PracticeScoreTable[]).values()],
    [
      {code: '1000', average: 2, scored: 4, of: 5},
      {code: '1100', average: null, scored: 1, of: 1},
    ],
  )
})

test('a practice’s score counts as low only if it is below half of the scale’s maximum', (t) => {
  const scale = {levels: [4, 3, 2, 1, 0].map((score) => ({score}))} as ScoringScale
  t.deepEqual(
    ['0', '1', '2', '4', 'na', null].filter((score) => isLowScore(score, scale)),
    ['0', '1'],
  )
})
