// Substring search. Each text is put in a numbered bucket, and an index lists the buckets in which each trigram (three
// consecutive characters) occurs.

/**
 * Maps a character code to eight bits. Thai and ASCII characters get distinct codes. Other characters share codes,
 * which is safe because every candidate is compared with the search text afterwards.
 */
const toByteCode = (code: number): number =>
  code >> 7 === 0x1c ? (code & 0xff) | 0x80 : code < 0x80 ? code : 1 + (code % 31)

/**
 * Encodes every three consecutive characters of a text as a number. The last two numbers encode fewer than three
 * characters.
 */
export function listTrigrams(text: string): number[] {
  const trigrams: number[] = []
  let next = text.length > 0 ? toByteCode(text.charCodeAt(0)) : 0
  let last = text.length > 1 ? toByteCode(text.charCodeAt(1)) : 0
  for (let at = 0; at < text.length; at++) {
    const after = at + 2 < text.length ? toByteCode(text.charCodeAt(at + 2)) : 0
    trigrams.push((next << 16) | (last << 8) | after)
    next = last
    last = after
  }
  return trigrams
}

/**
 * Returns the trigrams (three-character sequences) to look up when searching for the substring `part`. If `part` has
 * only one or two characters, returns the range of all trigrams that begin with it.
 */
export function buildTrigramQuery(part: string): {all: number[]} | {from: number; to: number} {
  const trigrams = listTrigrams(part)
  if (part.length >= 3) return {all: [...new Set(trigrams.slice(0, -2))]}
  const [from = 0] = trigrams
  return {from, to: from | (part.length === 1 ? 0xffff : 0xff)}
}

/** Bucket numbers in ascending order. */
export type SortedBucketNumbers = Uint32Array

/**
 * Compresses sorted bucket numbers. Each number is stored as its difference from the previous number, in a
 * variable-length integer: seven bits per byte, with the top bit set on the last byte.
 */
export function packBuckets(buckets: SortedBucketNumbers): Buffer {
  const bytes = Buffer.allocUnsafe(buckets.length * 5)
  let length = 0
  let before = 0
  for (const bucket of buckets) {
    let step = bucket - before
    before = bucket
    while (step > 0x7f) {
      bytes[length++] = step & 0x7f
      step >>>= 7
    }
    bytes[length++] = step | 0x80
  }
  return bytes.subarray(0, length)
}

/** Decodes several compressed lists of bucket numbers and merges them into one sorted list without duplicates. */
export function unpackBuckets(packed: readonly Uint8Array[]): SortedBucketNumbers {
  const all = new Uint32Array(packed.reduce((sum, {length}) => sum + length, 0))
  let count = 0
  for (const bytes of packed) {
    let bucket = 0
    let step = 0
    let shift = 0
    for (let at = 0; at < bytes.length; at++) {
      const byte = bytes[at] ?? 0
      step |= (byte & 0x7f) << shift
      shift += 7
      if (byte < 0x80) continue
      bucket += step
      all[count++] = bucket
      step = 0
      shift = 0
    }
  }
  const buckets = all.subarray(0, count)
  return packed.length > 1 ? sortUniqueBuckets(buckets) : buckets
}

/** Sorts search index bucket numbers in place, and returns them without duplicates. */
export function sortUniqueBuckets(buckets: SortedBucketNumbers): SortedBucketNumbers {
  buckets.sort()
  let count = 0
  for (let at = 0; at < buckets.length; at++)
    if (at === 0 || buckets[at] !== buckets[at - 1]) buckets[count++] = buckets[at] ?? 0
  return buckets.subarray(0, count)
}

/**
 * Intersects two sorted lists of bucket numbers from the search index. If `without` is true, returns the numbers in
 * `some` that are missing from `others` instead.
 */
export function intersectBuckets(
  some: SortedBucketNumbers,
  others: SortedBucketNumbers,
  without = false,
): SortedBucketNumbers {
  const found = new Uint32Array(some.length)
  let count = 0
  let at = 0
  for (const bucket of some) {
    while (at < others.length && (others[at] ?? 0) < bucket) at++
    if ((others[at] === bucket) !== without) found[count++] = bucket
  }
  return found.subarray(0, count)
}
