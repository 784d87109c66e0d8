// For the search, officials are grouped into buckets by the beginning of their names, so that results come in name
// order.
import type {SortedBucketNumbers} from '#core'

/**
 * A bucket number has seven bits for each of the first three letters of the sort key, then eight hash bits that spread
 * out names with the same prefix.
 */
const letterBits = 7
const spreadBits = 8

/** Returns the name prefix part of a bucket number. All names with a lower prefix sort earlier. */
export const extractNamePrefixFromBucket = (bucket: number): number => bucket >> spreadBits

export function calculateOfficialSearchBucket(sortKey: string): number {
  let range = 0
  for (let at = 0; at < 3; at++)
    range = (range << letterBits) | (at < sortKey.length ? sortKey.charCodeAt(at) - 0x20 : 0)
  let spread = 0
  for (let at = 0; at < sortKey.length; at++) spread = (Math.imul(spread, 31) + sortKey.charCodeAt(at)) | 0
  return (range << spreadBits) | ((spread ^ (spread >>> spreadBits)) & 0xff)
}

/** The allowed batch sizes. Having few sizes keeps the number of distinct SQL statements small. */
const batchSizes = [64, 128, 256, 512, 1024]

/**
 * Splits search buckets into batches in name order, keeping buckets with the same name prefix together. Batches start
 * small and grow, and each is padded to an allowed size by repeating its last bucket.
 */
export function* batchSearchBuckets(
  buckets: SortedBucketNumbers,
  {from, back}: {from: {sortKey: string} | null; back: boolean},
): Generator<SortedBucketNumbers> {
  const begin = from ? extractNamePrefixFromBucket(calculateOfficialSearchBucket(from.sortKey)) : null
  const isAhead = (bucket: number) =>
    begin === null ||
    (back ? extractNamePrefixFromBucket(bucket) <= begin : extractNamePrefixFromBucket(bucket) >= begin)
  const ahead = buckets.filter(isAhead)
  if (back) ahead.reverse()
  for (let at = 0, size = 64; at < ahead.length; size *= 4) {
    let end = Math.min(at + size, ahead.length)
    while (
      end < ahead.length &&
      extractNamePrefixFromBucket(ahead[end] ?? 0) === extractNamePrefixFromBucket(ahead[end - 1] ?? 0)
    )
      end++
    yield padBatch(ahead.slice(at, end))
    at = end
  }
}

function padBatch(buckets: SortedBucketNumbers): SortedBucketNumbers {
  const size = batchSizes.find((each) => each >= buckets.length) ?? Math.ceil(buckets.length / 1024) * 1024
  const lot = new Uint32Array(size).fill(buckets.at(-1) ?? 0)
  lot.set(buckets)
  return lot
}
