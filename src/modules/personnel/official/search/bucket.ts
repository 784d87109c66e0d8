// For the search, officials are grouped into buckets by the beginning of their names, so that results come in name
// order.
import type {Buckets} from '#core'

/**
 * Seven bits for each of the first three letters of a sort key. The last eight bits spread names with the same
 * beginning.
 */
const letterBits = 7
const spreadBits = 8

/** The range of names that a shelf belongs to. Everybody in a lower range comes before. */
export const rangeOf = (bucket: number): number => bucket >> spreadBits

export function bucketOf(sortKey: string): number {
  let range = 0
  for (let at = 0; at < 3; at++)
    range = (range << letterBits) | (at < sortKey.length ? sortKey.charCodeAt(at) - 0x20 : 0)
  let spread = 0
  for (let at = 0; at < sortKey.length; at++) spread = (Math.imul(spread, 31) + sortKey.charCodeAt(at)) | 0
  return (range << spreadBits) | ((spread ^ (spread >>> spreadBits)) & 0xff)
}

/** The possible sizes of a batch. There are few of them, so that there are few different statements. */
const lots = [64, 128, 256, 512, 1024]

/**
 * Splits buckets into batches, each of which comes before the next in name order; buckets of the same range stay
 * together. The first batch is as small as a page may need, and the following ones are larger. A batch is filled up
 * by repeating its last shelf.
 */
export function* lotsOf(
  buckets: Buckets,
  {from, back}: {from: {sortKey: string} | null; back: boolean},
): Generator<Buckets> {
  const begin = from ? rangeOf(bucketOf(from.sortKey)) : null
  const isAhead = (bucket: number) => begin === null || (back ? rangeOf(bucket) <= begin : rangeOf(bucket) >= begin)
  const ahead = buckets.filter(isAhead)
  if (back) ahead.reverse()
  for (let at = 0, size = 64; at < ahead.length; size *= 4) {
    let end = Math.min(at + size, ahead.length)
    while (end < ahead.length && rangeOf(ahead[end] ?? 0) === rangeOf(ahead[end - 1] ?? 0)) end++
    yield filledUp(ahead.slice(at, end))
    at = end
  }
}

function filledUp(buckets: Buckets): Buckets {
  const size = lots.find((each) => each >= buckets.length) ?? Math.ceil(buckets.length / 1024) * 1024
  const lot = new Uint32Array(size).fill(buckets.at(-1) ?? 0)
  lot.set(buckets)
  return lot
}
