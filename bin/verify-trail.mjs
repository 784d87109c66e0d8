#!/usr/bin/env node
// Checks a trail that Mukda exported (`trail export FILE`). It needs Node 18 or later and nothing else, and shares no
// code with the program, so that an outsider can read all that he has to trust.
//
//   node verify-trail.mjs EXPORT [SEAL or EARLIER-EXPORT ...]
//
// Exit status: 0 it holds, 1 it does not, 2 wrong use.
import {createHash, createPublicKey, verify} from 'node:crypto'
import {createReadStream, readFileSync, realpathSync} from 'node:fs'
import {createInterface} from 'node:readline'
import {fileURLToPath} from 'node:url'

const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest()

/** RFC 6962, section 2.1. */
export function treeHash(entries) {
  if (entries.length === 0) return sha256()
  if (entries.length === 1) return sha256('\x00', entries[0])
  let split = 1
  while (2 * split < entries.length) split *= 2
  return sha256('\x01', treeHash(entries.slice(0, split)), treeHash(entries.slice(split)))
}

const labels = ['mukda-seal', 'events:', 'sealed-at:', 'sealed-since:', 'root:', 'previous:', 'key:', 'signature:']
const mostInBatch = 100_000

/** Each seal follows its events, one on a line: an id and a digest. @throws SyntaxError for anything else */
async function* batchesIn(lines) {
  let entries = []
  let values = []
  let place = 0
  for await (const raw of lines) {
    const line = raw.trim()
    const label = labels[values.length]
    place++
    if (line.startsWith(`${label} `)) values.push(line.slice(label.length + 1))
    else if (values.length === 0 && entries.length < mostInBatch && /^\S{26} [\da-f]{64}$/.test(line))
      entries.push(line)
    else if (line !== '') throw new SyntaxError(`line ${place} is neither an event nor the next line of a seal`)
    if (values.length < labels.length) continue
    const text = values.map((value, at) => `${labels[at]} ${value}\n`)
    const [number, events, sealedAt, since, root, previous, key, signature] = values
    const hash = sha256(...text).toString('hex')
    yield {
      number,
      events,
      sealedAt,
      since,
      root,
      previous,
      key,
      signature,
      signed: text.slice(0, -1).join(''),
      hash,
      entries,
    }
    entries = []
    values = []
  }
  if (entries.length + values.length > 0) throw new SyntaxError('the file ends before its last seal does')
}

function isSigned({key, signed, signature}) {
  try {
    const publicKey = createPublicKey({key: {kty: 'OKP', crv: 'Ed25519', x: key}, format: 'jwk'})
    return verify(null, Buffer.from(signed), publicKey, Buffer.from(signature, 'base64url'))
  } catch {
    return false
  }
}

/** `evidence`: the seals (`{number, hash}`) and the events (digests by id) that the outsider was given earlier. */
export async function verifyExport(lines, evidence = {seals: [], events: new Map()}) {
  const problems = []
  const hashes = new Map()
  const keys = new Set()
  const missing = new Map(evidence.events)
  let last = {number: 0, events: 0, hash: '0'.repeat(64)}
  const newestKnown = [...missing.keys()].reduce((newest, id) => (id > newest ? id : newest), '')
  const added = []
  try {
    for await (const seal of batchesIn(lines)) {
      const wrong = (what) => problems.push(`seal ${seal.number}: ${what}`)
      if (!isSigned(seal)) wrong('its signature is false')
      if (seal.previous !== last.hash || seal.number - last.number !== 1) wrong('it does not follow the seal before it')
      if (treeHash(seal.entries).toString('hex') !== seal.root || seal.events - last.events !== seal.entries.length)
        wrong('its events are not those that were sealed')
      for (const [id, digest] of seal.entries.map((entry) => entry.split(' '))) {
        if (missing.has(id) && missing.get(id) !== digest) problems.push(`event ${id}: altered`)
        if (!missing.delete(id) && id < newestKnown) added.push(`event ${id}: inserted, or committed late`)
      }
      hashes.set(seal.number, seal.hash)
      keys.add(seal.key)
      last = seal
    }
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    problems.push(error.message)
  }
  if (hashes.size === 0) problems.push('the export holds no seal')
  for (const id of missing.keys()) problems.push(`event ${id}: removed`)
  for (const {number, hash} of evidence.seals)
    if (hashes.get(number) !== hash) problems.push(`seal ${number}: the one you hold is not in this trail`)
  const {events, sealedAt, since} = last
  const ok = problems.length === 0
  return {ok, problems, added, events: Number(events), sealedAt, since, keys: [...keys]}
}

async function* linesOf(file) {
  yield* createInterface({input: createReadStream(file), crlfDelay: Number.POSITIVE_INFINITY})
}

async function evidenceIn(files) {
  const evidence = {seals: [], events: new Map()}
  for (const file of files) {
    // the one line that is printed on papers
    const [, number, digits] =
      /^\s*mukda-seal (\d+)\s((?:\s*[\da-f]){64})\s*$/i.exec(readFileSync(file).toString('utf8', 0, 200)) ?? []
    let newest = digits && {number, hash: digits.replace(/\s/g, '').toLowerCase()}
    for await (const seal of newest ? [] : batchesIn(linesOf(file))) {
      for (const entry of seal.entries) evidence.events.set(...entry.split(' '))
      newest = seal
    }
    if (!newest) throw new Error(`${file} holds no seal`)
    evidence.seals.push(newest)
  }
  return evidence
}

async function main([file, ...others]) {
  if (!file || file.startsWith('-')) throw new Error('usage: node verify-trail.mjs EXPORT [SEAL or EARLIER-EXPORT ...]')
  const {ok, problems, added, events, sealedAt, since, keys} = await verifyExport(
    linesOf(file),
    await evidenceIn(others),
  )
  const holds = [
    `The trail holds: ${events} events, first sealed at ${since}, last at ${sealedAt}.`,
    `Signed with: ${keys.join(', then ')}`,
    others.length > 0
      ? 'It contains the seals that you hold.'
      : 'This shows only that it agrees with itself. Name a seal that you hold.',
  ]
  process.stdout.write(`${(ok ? holds : ['The trail does NOT hold:', ...problems]).concat(added).join('\n')}\n`)
  return ok ? 0 : 1
}

if (process.argv[1] && realpathSync(process.argv[1]) === fileURLToPath(import.meta.url))
  process.exitCode = await main(process.argv.slice(2)).catch((error) => {
    process.stderr.write(`${error.message}\n`)
    return 2
  })
