// Entries are grouped into buckets by their day, sixteen for each. The latest day has the lowest numbers, so that a
// search unpacks no more of a trigram's list than its page needs.
import {type Buckets, bytesOf} from '#core'
import {type Day, dayNumber, endOfTime} from '#thai'

/** The bucket of entries whose trigrams are not indexed yet. */
export const loose = 0

/** The day of records that have none. */
export const firstDay: Day = '1800-01-01'

const ofOneDay = 16
const firstBucketOf = (day: Day): number => (dayNumber(endOfTime) - dayNumber(day) + 1) * ofOneDay
const dayBegins = (bucket = 0): number => bucket - (bucket % ofOneDay)

export function bucketOf(day: Day, id: string): number {
  let spread = 0
  for (let at = 0; at < id.length; at++) spread = (Math.imul(spread, 31) + id.charCodeAt(at)) | 0
  return firstBucketOf(day) + (spread & (ofOneDay - 1))
}

/** A cursor in a packed list: `shelf` is the current bucket, `at` the offset of the next. */
type Reading = {bytes: Uint8Array; at: number; shelf: number}

const ended = 2 ** 30 - 1

/** Reads on to `until`, and adds a mark to each bucket on the way that has `had` marks. */
function mark(reading: Reading, marks: Uint8Array, begin: number, until: number, had: number): number {
  let {bytes, at, shelf: bucket} = reading
  let count = 0
  while (bucket < until) {
    if (bucket >= begin && marks[bucket - begin] === had) {
      marks[bucket - begin] = had + 1
      count++
    }
    if (at === bytes.length) bucket = ended
    else
      for (let shift = 0, byte = 0; byte < 0x80; shift += 7) {
        byte = bytes[at++] ?? 0x80
        bucket += (byte & 0x7f) << shift
      }
  }
  reading.at = at
  reading.shelf = bucket
  return count
}

/** Besides each word's rarest trigram, this many of the others are read. */
const furtherLists = 3
const widest = 2 ** 16

/** The buckets from `first` to before `last` that all trigrams name, in growing stretches of whole days. */
function* stretchesOf(words: Uint8Array[][][], first: number, last: number): Generator<number[]> {
  const rarest = (lists: Uint8Array[][]) => lists.sort((a, b) => bytesOf(a) - bytesOf(b))
  const further = rarest(words.flatMap((lists) => lists.slice(1))).slice(0, furtherLists)
  const trigrams = rarest([...words.map(([lists = []]) => lists), ...further]).map((lists) =>
    lists.map((bytes): Reading => ({bytes, at: 0, shelf: 0})),
  )
  const [leading = []] = trigrams
  for (const reading of leading) mark(reading, new Uint8Array(), first, first, 0)
  for (let width = 4 * ofOneDay; ; width = Math.min(width * 8, widest)) {
    const begin = dayBegins(leading.reduce((least, {shelf: bucket}) => Math.min(least, bucket), ended))
    if (begin >= last) return
    const until = Math.min(begin + width, last)
    const marks = new Uint8Array(until - begin)
    const isLeft = (readings: Reading[], had: number) =>
      readings.reduce((sum, reading) => sum + mark(reading, marks, begin, until, had), 0) > 0
    if (!trigrams.every(isLeft)) continue
    const found: number[] = []
    for (let at = marks.indexOf(trigrams.length); at >= 0; at = marks.indexOf(trigrams.length, at + 1))
      found.push(begin + at)
    yield found
  }
}

const sizes = [16, 64, 256, 1024]

/**
 * The buckets between two days that may have all words, given as the lists of their trigrams: in growing batches of
 * whole days, the latest first. A batch is padded by repeating a bucket, so that there are few different statements.
 */
export function* lotsOf(words: Uint8Array[][][], from: Day | null, to: Day): Generator<Buckets> {
  let lot = 0
  for (const buckets of stretchesOf(words, firstBucketOf(to), firstBucketOf(from ?? '0001-01-01') + ofOneDay))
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
