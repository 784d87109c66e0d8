// Groups search entries into numbered buckets, sixteen per date. For each trigram (three-character sequence), the index
// stores a compressed list of the buckets that contain it. Newer dates have lower numbers, so a search can stop
// decoding the list once it has a page of results.
import {type SortedBucketNumbers, sumByteLengths} from '#core'
import {type Day, endOfTime, toEpochDayNumber} from '#thai'

/** The bucket of entries whose trigrams are not indexed yet. */
export const unindexedBucket = 0

/** The placeholder date under which records without a date are indexed. */
export const placeholderDateForUndatedRecords: Day = '1800-01-01'

const bucketsPerDay = 16
const firstBucketOf = (day: Day): number => (toEpochDayNumber(endOfTime) - toEpochDayNumber(day) + 1) * bucketsPerDay
const dayBegins = (bucket = 0): number => bucket - (bucket % bucketsPerDay)

export function calculateSearchBucket(day: Day, id: string): number {
  let spread = 0
  for (let at = 0; at < id.length; at++) spread = (Math.imul(spread, 31) + id.charCodeAt(at)) | 0
  return firstBucketOf(day) + (spread & (bucketsPerDay - 1))
}

/**
 * A cursor over a compressed list of bucket numbers. A bucket is a group of records in the search index. `shelf` is the
 * number just read, and `at` is the byte offset of the next one.
 */
type ListCursor = {bytes: Uint8Array; at: number; shelf: number}

const endOfList = 2 ** 30 - 1

/**
 * Adds one trigram's list of buckets to an intersection. `marks` counts how many lists each bucket has appeared in, and
 * `had` is the number of lists read so far. Reads the list up to the bucket `until`, and increments each count that
 * equals `had`. Returns how many buckets are in every list so far.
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
 * The index has a list of candidates for each three-character sequence (trigram). A search always reads the shortest
 * such list for each search word. It then reads this many more lists to narrow the candidates down.
 */
const furtherLists = 3
const maxRangeWidth = 2 ** 16

/**
 * Yields the numbers of the search buckets that may contain all the words, from `first` up to but excluding `last`. A
 * bucket qualifies if the index lists it under each of the words' rarest trigrams (three-character sequences). Results
 * come in batches that cover a growing number of whole days.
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
 * Finds the buckets of the search index, between two dates, that may contain all search words. For each word, `words`
 * lists the buckets in which each of its trigrams occurs. The result comes in batches of growing size that cover whole
 * days, latest first. Each batch is padded to a fixed length by repeating a bucket, so that a few SQL statements can be
 * reused.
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
