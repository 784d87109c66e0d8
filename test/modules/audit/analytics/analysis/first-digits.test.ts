import test from 'ava'
import type {AnalysisParameters} from '#modules/audit/analytics/analysis/analysis.ts'
import {allocateNumericLedger} from '#modules/audit/analytics/analysis/book.ts'
import {benfordTest} from '#modules/audit/analytics/analysis/first-digits.ts'

/** Generates random amounts that follow Benford's law. */
function lawful(count: number, seed = 1): number[] {
  let state = seed
  return Array.from({length: count}, () => {
    state = (state * 48_271) % 2_147_483_647
    return Math.floor(10 ** (4 + (4 * state) / 2_147_483_647))
  })
}

async function foundIn(amounts: number[]) {
  const book = allocateNumericLedger(amounts.length, ['amount'])
  book.amount.set(amounts, 1)
  const found = await benfordTest.find(book, {least: 10_00, perPair: 20} as AnalysisParameters)
  return {hits: [...found.hits], remarks: found.said?.map(({key}) => key.split('.').at(-1))}
}

test('random amounts that follow Benford’s law rarely get a digit pair flagged', async (t) => {
  let alarms = 0
  for (let seed = 1; seed <= 100; seed++) alarms += (await foundIn(lawful(1000, seed))).hits.length
  t.true(alarms <= 3, String(alarms))
})

test('when the Benford test flags a pair of leading digits, it shows the rows whose amounts cluster most closely, not the largest amounts', async (t) => {
  const amounts = [
    ...lawful(3000),
    ...Array.from({length: 60}, (_, at) => 4_930_00 + at * 100),
    ...Array(200).fill(240_00),
  ]
  const {hits} = await foundIn(amounts)
  t.deepEqual(
    hits.map(({note, lines}) => [note?.pair, lines.length]),
    [
      [24, 20],
      [49, 20],
    ],
  )
  t.true([...hits[0]!.lines].every((line) => amounts[line - 1] === 240_00))
  t.true([...hits[1]!.lines].every((line) => Math.floor(amounts[line - 1] / 100_00) === 49))
})

test('when a ledger deviates broadly from Benford’s law, the over-represented digits are reported and at most 100 rows are flagged', async (t) => {
  const {hits, remarks} = await foundIn(Array.from({length: 6000}, (_, at) => 500_00 + at * 8))
  t.is(hits.flatMap(({lines}) => [...lines]).length, 100)
  t.deepEqual(remarks, ['deviation', 'often', 'deviation', 'oftenPairs', 'mostPairs'])
})

test('a ledger that is too small for a reliable Benford test gets no verdict', async (t) => {
  t.deepEqual(await foundIn(Array(999).fill(240_00)), {hits: [], remarks: ['tooFew']})
  t.deepEqual((await foundIn(lawful(4999))).remarks, ['deviation', 'noVerdict', 'noPairs'])
})
