import test from 'ava'
import * as fc from 'fast-check'
import {packBuckets, sortUniqueBuckets} from '#core/db/buckets.ts'
import {calculateSearchBucket, findCandidateSearchBuckets} from '#services/search/bucket.ts'
import {addDays} from '#thai'

const day = fc
  .oneof(fc.integer({min: 0, max: 40}), fc.integer({min: -30_000, max: 9000}))
  .map((count) => addDays('2026-01-01', count))
const entry = fc.record({
  day,
  id: fc.string(),
  lists: fc.array(fc.integer({min: 0, max: 3}), {minLength: 3, maxLength: 3}),
})

test('the search index returns exactly the record groups in the date range that match every trigram, newest first, and never splits a day across batches', async (t) => {
  await fc.assert(
    fc.property(fc.array(entry, {maxLength: 600, size: 'max'}), fc.option(day), day, (entries, from, to) => {
      // The test splits each trigram's index data over three rows. An entry's `lists[trigram]` says which row (0 to 2)
      // holds the entry, or is 3 if it does not contain that trigram.
      const bucketsOf = (some: typeof entries) =>
        sortUniqueBuckets(Uint32Array.from(some, (it) => calculateSearchBucket(it.day, it.id)))
      const rowsOf = (trigram: number) =>
        [0, 1, 2].map((row) => packBuckets(bucketsOf(entries.filter(({lists}) => lists[trigram] === row))))
      const lots = [...findCandidateSearchBuckets([[rowsOf(0), rowsOf(1)], [rowsOf(2)]], from, to)].map((lot) => [
        ...new Set(lot),
      ])
      const named = [0, 1, 2].map((trigram) => new Set(bucketsOf(entries.filter(({lists}) => lists[trigram] !== 3))))
      const within = [...bucketsOf(entries.filter((it) => it.day >= (from ?? '') && it.day <= to))]
      t.deepEqual(
        lots.flat(),
        within.filter((bucket) => named.every((some) => some.has(bucket))),
      )
      const days = lots.flatMap((lot) => [...new Set(lot.map((bucket) => bucket >> 4))])
      t.is(new Set(days).size, days.length)
    }),
    {seed: 83, numRuns: 40},
  )
})
