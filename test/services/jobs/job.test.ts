import test from 'ava'
import * as fc from 'fast-check'
import {modules} from '#app/modules.ts'
import {translator} from '#core'
import {nextNightlyRunTime} from '#services/jobs/job.ts'
import {bangkokDateTime} from '#thai'

test('the next nightly run is at 01:00 Bangkok time, within 24 hours', async (t) => {
  t.is(nextNightlyRunTime('2027-01-15T17:59:59.999Z'), '2027-01-15T18:00:00.000Z')
  t.is(nextNightlyRunTime('2027-01-15T18:00:00.000Z'), '2027-01-16T18:00:00.000Z')
  t.is(nextNightlyRunTime('2027-12-31T23:00:00.000Z'), '2028-01-01T18:00:00.000Z')
  await fc.assert(
    fc.property(fc.date({min: new Date('2020-01-01'), max: new Date('2090-01-01'), noInvalidDate: true}), (date) => {
      const night = nextNightlyRunTime(date.toISOString())
      const wait = Date.parse(night) - date.getTime()
      t.is(bangkokDateTime(night).slice(11), '01:00')
      t.true(wait > 0 && wait <= 86_400_000)
    }),
  )
})

test('every job type has a label in both languages', (t) => {
  const kinds = modules.flatMap(({jobs}) => Object.keys(jobs ?? {}))
  t.true(kinds.length > 0)
  for (const lang of ['th', 'en'] as const) for (const kind of kinds) t.truthy(translator(lang)(`job.kind.${kind}`))
})
