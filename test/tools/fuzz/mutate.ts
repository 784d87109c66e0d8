// Mutates valid inputs for fuzzing. All randomness comes from one seed, so the seed alone reproduces an input.
import {hash} from 'node:crypto'
import {buffer} from 'node:stream/consumers'
import {fromBufferPromise} from 'yauzl'
import {ZipFile} from 'yazl'

export function createSeededRandom(seed: number) {
  let state = hash('sha256', String(seed), 'buffer').readInt32BE() || 1
  function below(bound: number): number {
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    return Math.floor(((state >>> 0) / 2 ** 32) * bound)
  }
  return {below, oneIn: (n: number) => below(n) === 0, pick: <T>(all: readonly T[]) => all[below(all.length)]!}
}

export type SeededRandom = ReturnType<typeof createSeededRandom>

const numbers =
  '0 -1 1 13 32 60 201 9999 16385 1048577 2958466 4294967296 99999999999999999999 1e308 1e999 1e-320 0.5 NaN'.split(' ')
const words = ['', '__proto__', 'constructor', 'null', 'true', '[]', '{}', '&#x110000;', '&#0;', '<!--', '<![CDATA[']
const signs = [...' \t\r\n\0"\'<>&/\\,;:.-=([{*%0aA']
const sizes = ['\0\0\0\0', '\0\0\0\x01', '\xff\xff\xff\xff', '\x7f\xff\xff\xff', '\0\0', '\xff\xff']

function changeOnce(text: string, {below, oneIn, pick}: SeededRandom, other: string, longest: number): string {
  const at = below(text.length + 1)
  const span = 1 + below(pick([2, 8, 64]))
  const put = (piece: string, over = 0) => text.slice(0, at) + piece + text.slice(at + over)
  // Long repetitions expose code whose running time grows faster than its input.
  const repeated = (piece: string) => piece.repeat(oneIn(8) ? longest / (piece.length || 1) : 2 + below(20))
  const any = (pattern: RegExp, within: string) => pick([...within.slice(0, 20_000).matchAll(pattern)])
  function replace(pattern: RegExp, by: (found: string) => string) {
    const found = any(pattern, text)
    return found ? text.slice(0, found.index) + by(found[0]) + text.slice(found.index + found[0].length) : text
  }
  const token = pick([/\w+/g, /<[^<>]*>/g, /(?<=[=:,[]")[^"]{0,200}/g, /(?<=>)[^<>]+/g, /[^\n]+\n?/g])
  return pick([
    () => put(String.fromCharCode(text.charCodeAt(at) ^ (1 << below(8))), 1),
    () => put(pick(sizes), pick([2, 4])),
    () => put('', oneIn(4) ? text.length : span),
    () => put(pick(oneIn(3) ? words : signs)),
    () => put(other.slice(below(other.length)).slice(0, span)),
    () => put(repeated(oneIn(2) ? pick(signs) : text.slice(at, at + span))),
    () => replace(/\d+/g, () => pick(numbers)),
    () => replace(token, () => pick(oneIn(2) ? words : numbers)),
    () => replace(token, () => any(token, other)?.[0] ?? ''),
    () => replace(token, (found) => (oneIn(2) ? repeated(found) : repeated(pick(signs)) + found)),
  ])()
}

/**
 * Applies a few random mutations to `text`, some of which insert pieces of `other`. `longest` is the length of a long
 * repetition.
 */
export function mutateText(text: string, random: SeededRandom, other = text, longest = 200_000): string {
  let changed = text
  for (let left = random.pick([1, 1, 2, 3, 6]); left > 0; left--) changed = changeOnce(changed, random, other, longest)
  return changed
}

function mutateBytes(bytes: Buffer, random: SeededRandom): Buffer {
  const text = bytes.toString('latin1')
  // Sometimes limit repeated text to 32,000 characters, so that the mutated value still fits in a spreadsheet cell.
  return Buffer.from(mutateText(text, random, text, random.pick([32_000, 200_000])), 'latin1')
}

/**
 * Creates a function that returns corrupted copies of a file. A ZIP file is usually corrupted inside one entry, because
 * otherwise hardly any copy could be unpacked.
 */
export async function createFileMutator(file: Uint8Array | string): Promise<(random: SeededRandom) => Promise<Buffer>> {
  const bytes = Buffer.from(file)
  if (bytes.toString('latin1', 0, 2) !== 'PK') return async (random) => mutateBytes(bytes, random)
  const zip = await fromBufferPromise(bytes, {lazyEntries: true})
  const parts: {name: string; content: Buffer}[] = []
  for await (const entry of zip.eachEntry())
    if (!/\/$|theme/.test(entry.fileName))
      parts.push({name: entry.fileName, content: await buffer(await zip.openReadStreamPromise(entry))})
  const main = parts.filter(({name}) => /sheet\d|content\.xml|document\.xml$|styles|strings/i.test(name))
  return async (random) => {
    const chosen = random.oneIn(8) ? null : random.pick(random.oneIn(3) ? parts : main)
    const packed = new ZipFile()
    const options = {mtime: new Date(1980, 0, 1), forceDosTimestamp: true, compress: !chosen && random.oneIn(2)}
    for (const part of parts)
      if (part !== chosen) packed.addBuffer(part.content, part.name, options)
      else if (!random.oneIn(30)) packed.addBuffer(mutateBytes(part.content, random), part.name, options)
    packed.end()
    const whole = await buffer(packed.outputStream)
    return chosen ? whole : mutateBytes(whole, random)
  }
}
