import test from 'ava'
import * as fc from 'fast-check'
import {findVacancyStartDate, isPositionHeldOn, listPositionHoldings} from '#modules/personnel/position/occupancy.ts'
import {addDays, type Day} from '#thai'

const first = '2020-01-01'
const span = 60
const day = fc.integer({min: 0, max: span}).map((at) => addDays(first, at))
const since = fc.option(day, {nil: null, freq: 6})
const said = <T>(value: fc.Arbitrary<T>) =>
  fc
    .uniqueArray(fc.tuple(since, value), {selector: ([validFrom]) => validFrom, maxLength: 6})
    .map((rows) => rows.map(([validFrom, what], at) => ({id: String(at), validFrom, what})))

/**
 * Finds the position or status in force on the date `on` by scanning every row. The test compares the real calculation
 * with this simple version.
 */
function replayed<T>(rows: readonly {validFrom: Day | null; what: T}[], on: Day): T | undefined {
  let latest: {validFrom: Day | null; what: T} | undefined
  for (const row of rows)
    if ((row.validFrom ?? '') <= on && (!latest || (latest.validFrom ?? '') < (row.validFrom ?? ''))) latest = row
  return latest?.what
}

test('a position’s holder on any date, calculated from dated rows, matches a naive scan of the rows', async (t) => {
  await fc.assert(
    fc.property(
      said(fc.constantFrom('a', 'b', null)),
      said(fc.constantFrom('ปฏิบัติราชการ', 'พ้นจากราชการ')),
      (postings, statuses) => {
        const found = listPositionHoldings(
          'one',
          postings.map(({what, ...row}) => ({...row, positionId: what})),
          statuses.map(({what, ...row}) => ({...row, status: what})),
        )
        for (let at = -1; at <= span + 1; at++) {
          const on = addDays(first, at)
          const left = replayed(statuses, on) === 'พ้นจากราชการ'
          const expected = left ? null : (replayed(postings, on) ?? null)
          t.deepEqual(
            found.filter((each) => isPositionHeldOn(each, on)).map(({positionId}) => positionId),
            expected === null ? [] : [expected],
          )
        }
        for (const [at, each] of found.entries()) t.false(at > 0 && found[at - 1]?.to === null, `${each.positionId}`)
      },
    ),
  )
})

test('a position is vacant from the date its last holder left, and has no vacancy date if it never had a holder', (t) => {
  const posted = (validFrom: Day | null, positionId: string | null) => ({id: validFrom ?? '', validFrom, positionId})
  const stated = (validFrom: Day | null, status: string) => ({id: validFrom ?? '', validFrom, status})
  const left = listPositionHoldings(
    'one',
    [posted(null, 'a')],
    [stated(null, 'ปฏิบัติราชการ'), stated('2026-10-01', 'พ้นจากราชการ')],
  )
  const moved = listPositionHoldings('two', [posted('2020-01-01', 'a'), posted('2024-05-01', 'b')], [])
  t.is(findVacancyStartDate([...left, ...moved], '2027-01-15'), null)
  t.is(
    findVacancyStartDate(
      [...left, ...moved].filter(({positionId}) => positionId === 'a'),
      '2027-01-15',
    ),
    '2026-10-01',
  )
  t.is(findVacancyStartDate([], '2027-01-15'), null)
})
