import test from 'ava'
import fc from 'fast-check'
import {inOrder, packBuckets} from '#core/db/buckets.ts'
import {bucketOf, lotsOf} from '#services/search/bucket.ts'
import {addDays} from '#thai'

const day = fc
  .oneof(fc.integer({min: 0, max: 40}), fc.integer({min: -30_000, max: 9000}))
  .map((count) => addDays('2026-01-01', count))
const entry = fc.record({
  day,
  id: fc.string(),
  lists: fc.array(fc.integer({min: 0, max: 3}), {minLength: 3, maxLength: 3}),
})

test('the batches hold just the shelves of these days that all trigrams name, whole days and the latest first', (t) => {
  fc.assert(
    fc.property(fc.array(entry, {maxLength: 600, size: 'max'}), fc.option(day), day, (entries, from, to) => {
      // each trigram has three rows; the fourth number stands for an entry without it
      const bucketsOf = (some: typeof entries) => inOrder(Uint32Array.from(some, (it) => bucketOf(it.day, it.id)))
      const rowsOf = (trigram: number) =>
        [0, 1, 2].map((row) => packBuckets(bucketsOf(entries.filter(({lists}) => lists[trigram] === row))))
      const lots = [...lotsOf([[rowsOf(0), rowsOf(1)], [rowsOf(2)]], from, to)].map((lot) => [...new Set(lot)])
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
