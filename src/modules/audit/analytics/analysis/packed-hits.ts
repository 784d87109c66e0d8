// Compresses the results of a ledger test into a short string. Each flagged item (hit) is a list of ledger line
// numbers. It is stored as the list's length, then each number's difference from the previous one. The whole sequence
// is then deflated. A long result stores all its hits this way, so that ranking and explaining never rerun a test.
import {promisify} from 'node:util'
import {deflate, inflateSync} from 'node:zlib'
import type {LedgerHit} from './analysis.ts'

export function createHitPacker() {
  let numbers = new Int32Array(0)
  let size = 0
  let last = 0
  return {
    add(lines: LedgerHit['lines']): void {
      const needed = size + lines.length + 1
      if (needed > numbers.length)
        numbers = new Int32Array(numbers.buffer.transfer(2 * needed * numbers.BYTES_PER_ELEMENT))
      numbers[size++] = lines.length
      for (let at = 0; at < lines.length; at++) {
        numbers[size++] = lines[at]! - last
        last = lines[at]!
      }
    },
    packed: async () => (await promisify(deflate)(numbers.subarray(0, size), {level: 1})).toString('base64'),
  }
}

export function* unpackHitLines(packed: string): Generator<number[]> {
  const bytes = inflateSync(Buffer.from(packed, 'base64'))
  for (let at = 0, last = 0; at < bytes.length; at += 4) {
    const lines = new Array<number>(bytes.readInt32LE(at))
    for (let place = 0; place < lines.length; place++) {
      at += 4
      last += bytes.readInt32LE(at)
      lines[place] = last
    }
    yield lines
  }
}
