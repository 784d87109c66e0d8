// Preloaded into the demo process to freeze the clock and to make random numbers repeatable. Times and audit samples
// then need no masking, records sort in the same order in every run, and recordings of different days can be compared.
import crypto from 'node:crypto'
import {syncBuiltinESMExports} from 'node:module'
import {isMainThread} from 'node:worker_threads'

const now = Date.parse(process.env.COMPARE_NOW ?? '')

globalThis.Date = new Proxy(Date, {
  construct: (real, args, target) => Reflect.construct(real, args.length === 0 ? [now] : args, target),
})
Date.now = () => now
process.uptime = () => 0

let draws = 0

function randomInt(first: number, second?: number): number {
  const min = second === undefined ? 0 : first
  const max = second ?? first
  draws += 1
  return min + (crypto.hash('sha256', String(draws), 'buffer').readUIntBE(0, 6) % (max - min))
}

let fills = 0

/**
 * Fills a buffer with repeatable bytes. Under the frozen clock, each thread counts its IDs upwards from one random
 * start. The starts decide whether the example's records, which a worker thread writes, sort before or after later ones.
 */
function randomFillSync(buffer: Buffer): Buffer {
  fills += 1
  const seed = `${isMainThread ? 'main' : 'worker'} ${fills}`
  crypto.createHash('shake256', {outputLength: buffer.length}).update(seed).digest().copy(buffer)
  // The sixteenth byte becomes the first character of the start. As with a real clock, the main thread's IDs sort last.
  if (fills === 1) buffer[15] = isMainThread ? 0xc0 : 0x40
  return buffer
}

Object.assign(crypto, {randomInt, randomFillSync})
syncBuiltinESMExports()
