// Preloaded into the demo process to freeze the clock and make `randomInt` deterministic. Times and audit samples then
// need no masking, and recordings from different days can be compared.
import crypto from 'node:crypto'
import {syncBuiltinESMExports} from 'node:module'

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

Object.assign(crypto, {randomInt})
syncBuiltinESMExports()
