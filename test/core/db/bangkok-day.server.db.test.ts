import test from 'ava'
import {sql} from 'kysely'
import {sqlBangkokDay} from '#core'
import {bangkokDay} from '#thai'
import {testDeps} from '../../support/app.ts'

test('the date of a timestamp changes at midnight in Thailand, in SQL as in code', async (t) => {
  const {db} = await testDeps(t)
  const expectedDates = {
    '2026-09-30T16:59:59.999Z': '2026-09-30',
    '2026-09-30T17:00:00.000Z': '2026-10-01',
    '2026-12-31T23:59:59.999Z': '2027-01-01',
    '2028-02-28T20:00:00.000Z': '2028-02-29',
  }
  for (const [instant, expected] of Object.entries(expectedDates)) {
    const {date} = await db.selectNoFrom(sqlBangkokDay(db, sql.val(instant)).as('date')).executeTakeFirstOrThrow()
    t.deepEqual([date, bangkokDay(instant)], [expected, expected])
  }
})
