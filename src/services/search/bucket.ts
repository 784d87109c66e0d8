// Groups search entries into sixteen buckets per date. The latest date has the lowest bucket numbers, so that a search
// decodes only as much of a trigram's bucket list as one page needs.
import {type SortedBucketNumbers, sumByteLengths} from '#core'
import {type Day, dayNumber, endOfTime} from '#thai'

/** The bucket of entries whose trigrams are not indexed yet. */
export const unindexedBucket = 0

/** The placeholder date under which records without a date are indexed. */
export const undatedEntryDay: Day = '1800-01-01'

const bucketsPerDay = 16
const firstBucketOf = (day: Day): number => (dayNumber(endOfTime) - dayNumber(day) + 1) * bucketsPerDay
const dayBegins = (bucket = 0): number => bucket - (bucket % bucketsPerDay)

export function calculateSearchBucket(day: Day, id: string): number {
  let spread = 0
  for (let at = 0; at < id.length; at++) spread = (Math.imul(spread, 31) + id.charCodeAt(at)) | 0
  return firstBucketOf(day) + (spread & (bucketsPerDay - 1))
}

/**
 * A read position in a compressed list of search bucket numbers. `shelf` is the current bucket number, and `at` is the
 * byte offset of the next one.
 */
type ListCursor = {bytes: Uint8Array; at: number; shelf: number}

const endOfList = 2 ** 30 - 1

/**
 * One step of intersecting bucket lists. Reads one trigram's list up to the bucket `until`, and increments the match
 * count of each listed bucket that was also in all `had` lists read before. Returns how many buckets still match.
 */
function mark(cursor: ListCursor, marks: Uint8Array, begin: number, until: number, had: number): number {
  let {bytes, at, shelf: bucket} = cursor
  let count = 0
  while (bucket < until) {
    if (bucket >= begin && marks[bucket - begin] === had) {
      marks[bucket - begin] = had + 1
      count++
    }
    if (at === bytes.length) bucket = endOfList
    else
      for (let shift = 0, byte = 0; byte < 0x80; shift += 7) {
        byte = bytes[at++] ?? 0x80
        bucket += (byte & 0x7f) << shift
      }
  }
  cursor.at = at
  cursor.shelf = bucket
  return count
}

/**
 * A search always reads the index list of each word's rarest trigram. This is the number of other trigram lists that it
 * reads to narrow down the candidates.
 */
const furtherLists = 3
const maxRangeWidth = 2 ** 16

/**
 * Yields the buckets from `first` up to but excluding `last` that appear in all selected trigram lists, in growing
 * ranges of whole days.
 */
function* intersectBucketLists(words: Uint8Array[][][], first: number, last: number): Generator<number[]> {
  const rarest = (lists: Uint8Array[][]) => lists.sort((a, b) => sumByteLengths(a) - sumByteLengths(b))
  const further = rarest(words.flatMap((lists) => lists.slice(1))).slice(0, furtherLists)
  const trigrams = rarest([...words.map(([lists = []]) => lists), ...further]).map((lists) =>
    lists.map((bytes): ListCursor => ({bytes, at: 0, shelf: 0})),
  )
  const [leading = []] = trigrams
  for (const cursor of leading) mark(cursor, new Uint8Array(), first, first, 0)
  for (let width = 4 * bucketsPerDay; ; width = Math.min(width * 8, maxRangeWidth)) {
    const begin = dayBegins(leading.reduce((least, {shelf: bucket}) => Math.min(least, bucket), endOfList))
    if (begin >= last) return
    const until = Math.min(begin + width, last)
    const marks = new Uint8Array(until - begin)
    const isLeft = (cursors: ListCursor[], had: number) =>
      cursors.reduce((sum, cursor) => sum + mark(cursor, marks, begin, until, had), 0) > 0
    if (!trigrams.every(isLeft)) continue
    const found: number[] = []
    for (let at = marks.indexOf(trigrams.length); at >= 0; at = marks.indexOf(trigrams.length, at + 1))
      found.push(begin + at)
    yield found
  }
}

const sizes = [16, 64, 256, 1024]

/**
 * Yields batches of the search index buckets between two dates that may contain all search words. Each word is passed
 * as the bucket lists of its trigrams. Batches cover whole days, latest first, and grow in size. Each batch is padded
 * to a fixed length by repeating a bucket, so that the same few SQL statements can be reused.
 */
export function* findCandidateSearchBuckets(
  words: Uint8Array[][][],
  from: Day | null,
  to: Day,
): Generator<SortedBucketNumbers> {
  let lot = 0
  for (const buckets of intersectBucketLists(
    words,
    firstBucketOf(to),
    firstBucketOf(from ?? '0001-01-01') + bucketsPerDay,
  ))
    for (let at = 0; at < buckets.length; lot++) {
      const most = sizes[lot] ?? 1024
      let end = Math.min(buckets.length, at + most)
      while (end < buckets.length && dayBegins(buckets[end]) === dayBegins(buckets[end - 1])) end--
      const filled = new Uint32Array(sizes.find((size) => size >= end - at) ?? most).fill(buckets[at] ?? 0)
      filled.set(buckets.slice(at, end))
      yield filled
      at = end
    }
}
