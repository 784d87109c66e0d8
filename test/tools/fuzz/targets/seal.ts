// Fuzzes the parsing of pasted seals (the checkpoint hashes of the audit trail) and the verification of exported
// trails. A seal counts as accepted if it can be parsed, and a trail if it passes verification.
import {equal, match, ok} from 'node:assert/strict'
import {hash} from 'node:crypto'
import {calculateEventsMerkleRoot, serialiseMerkleLeaf} from '#services/seals/leaves.ts'
import {
  formatShortTrailSeal,
  noPreviousSealHash,
  parseSealReference,
  type Seal,
  sealHash,
  serialiseTrailSeal,
  signSeal,
} from '#services/seals/seal.ts'
import {thaiDigits} from '#thai'
import {mutateText} from '../mutate.ts'
import type {FuzzTarget} from '../watch.ts'

const {verifyExport} = await import(new URL('../../../../bin/verify-trail.mjs', import.meta.url).href)

const key = Buffer.alloc(32, 1)
const keys = {field: key, index: key, file: key}
const since = '2027-01-15T03:00:00.000Z'

let trail = ''
let last: Seal | undefined
for (const length of [0, 3, 5]) {
  const {number = 0, events = 0} = last ?? {}
  const ids = Array.from({length}, (_, at) => String(events + at).padStart(26, '0'))
  const leaves = ids.map((id) => ({id, digest: hash('sha256', id)}))
  const chained = {number: number + 1, events: events + length, previous: last ? sealHash(last) : noPreviousSealHash}
  last = signSeal(keys, {...chained, sealedAt: since, since, root: calculateEventsMerkleRoot(leaves)})
  trail += [...leaves.map(serialiseMerkleLeaf), serialiseTrailSeal(last)].join('\n')
}
const held = last!
const evidence = {seals: [{number: String(held.number), hash: sealHash(held)}], events: new Map()}
const pasted = [
  serialiseTrailSeal(held),
  serialiseTrailSeal(held).replace(/.{1,40}/g, '> $&\r\n'),
  formatShortTrailSeal(held),
  thaiDigits(formatShortTrailSeal(held)),
]
ok((await verifyExport(trail.split('\n'), evidence)).ok)

let isTrail = false

export const target: FuzzTarget = {
  make(random) {
    isTrail = random.oneIn(2)
    return Buffer.from(isTrail ? mutateText(trail, random) : mutateText(random.pick(pasted), random, trail, 19_000))
  },
  async read(input) {
    const text = input.toString()
    const seal = parseSealReference(text)
    if (seal) match(`${seal.number} ${seal.hash}`, /^\d+ [\da-f]{64}$/)
    const {ok: holds} = await verifyExport(text.split(/\r\n?|\n/), evidence)
    if (holds) equal(text.replace(/\s/g, ''), trail.replace(/\s/g, ''), 'An altered trail holds')
    return isTrail ? holds : seal !== null
  },
}
