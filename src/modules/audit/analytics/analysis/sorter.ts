// A low-memory radix sort of ledger lines that yields to the event loop between passes.
import {yieldToEventLoop} from '#core'

/**
 * One numeric column of a ledger, indexed by line number starting at 1. Each value is a whole number, or NaN if it is
 * missing.
 */
export type NumericColumnValues = Float32Array | Float64Array

/**
 * Returns the line numbers that pass `wanted` and have a value in every key column, sorted by those keys and then by
 * line. The next call overwrites the returned array. Columns that were not loaded are ignored.
 */
export type LedgerLineSorter = (
  keys: readonly NumericColumnValues[],
  wanted?: (line: number) => boolean,
) => Promise<Int32Array>

const radix = 2 ** 16

export function createLineSorter(count: number): LedgerLineSorter {
  const lists = [new Int32Array(count), new Int32Array(count)] as const
  const digits = new Uint16Array(count + 1)
  const starts = new Int32Array(radix + 1)
  return async (columns, wanted = () => true) => {
    const keys = columns.filter(({length}) => length > 0)
    const size = collectSortableLines(lists[0], keys, wanted)
    let from = lists[0].subarray(0, size)
    let to = lists[1].subarray(0, size)
    for (const key of keys.toReversed()) {
      const [least, most] = findValueRange(key)
      for (let unit = 1; unit <= most - least; unit *= radix) {
        await yieldToEventLoop()
        takeDigits(digits, key, least, unit)
        distributeByDigit(from, to, digits, starts.fill(0))
        ;[from, to] = [to, from]
      }
    }
    await yieldToEventLoop()
    return from
  }
}

function collectSortableLines(
  list: Int32Array,
  keys: readonly NumericColumnValues[],
  wanted: (line: number) => boolean,
): number {
  let size = 0
  for (let line = 1; line <= list.length; line++) {
    let sum = 0
    for (const key of keys) sum += key[line]!
    if (!Number.isNaN(sum) && wanted(line)) list[size++] = line
  }
  return size
}

function findValueRange(key: NumericColumnValues): [least: number, most: number] {
  let least = Number.POSITIVE_INFINITY
  let most = Number.NEGATIVE_INFINITY
  for (let line = 1; line < key.length; line++) {
    if (key[line]! < least) least = key[line]!
    if (key[line]! > most) most = key[line]!
  }
  return [least, most]
}

/**
 * Extracts one 16-bit radix digit of every line's key. Reading in line order is much faster than random access during
 * the sort.
 */
function takeDigits(digits: Uint16Array, key: NumericColumnValues, least: number, unit: number): void {
  for (let line = 1; line < key.length; line++) digits[line] = (key[line]! - least) / unit
}

function distributeByDigit(from: Int32Array, to: Int32Array, digits: Uint16Array, starts: Int32Array): void {
  for (let place = 0; place < from.length; place++) starts[digits[from[place]!]! + 1]!++
  for (let digit = 1; digit < radix; digit++) starts[digit]! += starts[digit - 1]!
  for (let place = 0; place < from.length; place++) to[starts[digits[from[place]!]!]!++] = from[place]!
}
