// For the search, officials are grouped into buckets by the beginning of their names, so that results come in name
// order.
import type {SortedBucketNumbers} from '#core'

/**
 * A bucket number has seven bits for each of the first three letters of the sort key, then eight hash bits that spread
 * out names with the same prefix.
 */
const letterBits = 7
const spreadBits = 8

/**
 * Extracts the bits of a search bucket number that encode the first three letters of a name's sort key. Names with a
 * lower result always sort earlier.
 */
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
 * The search index groups officials into buckets by name. This yields the buckets in name order, in batches of growing
 * size, without splitting those that share a name prefix. Each batch repeats its last bucket to reach a standard
 * length, so that few distinct SQL statements are needed.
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
