#!/usr/bin/env node
// Verifies an audit trail that Mukda exported (`trail export FILE`). It needs only Node 18 or later and shares no code
// with Mukda, so that an outsider can read all the code that they have to trust.
// Usage: node verify-trail.mjs EXPORT [SEAL or EARLIER-EXPORT ...]
// Exit status: 0 the trail is intact, 1 verification failed, 2 wrong usage or an unreadable seal or earlier export.
import {createHash, createPublicKey, verify} from 'node:crypto'
import {createReadStream, readFileSync, realpathSync} from 'node:fs'
import {createInterface} from 'node:readline'
import {Readable} from 'node:stream'
import {fileURLToPath} from 'node:url'

const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest()

/** Calculates the Merkle tree hash of the entries (RFC 6962, section 2.1). */
export function treeHash(entries) {
  if (entries.length === 0) return sha256()
  if (entries.length === 1) return sha256('\x00', entries[0])
  let split = 1
  while (2 * split < entries.length) split *= 2
  return sha256('\x01', treeHash(entries.slice(0, split)), treeHash(entries.slice(split)))
}

const labels = ['mukda-seal', 'events:', 'sealed-at:', 'sealed-since:', 'root:', 'previous:', 'key:', 'signature:']
const sealLines = (values) => values.map((value, at) => `${labels[at]} ${value}\n`)
const mostInBatch = 100_000

/**
 * Parses an export into seals with their events. Each event is a line with an ID and a digest, and each seal follows
 * its events.
 * @throws SyntaxError for any other content
 */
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
    const text = sealLines(values)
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

/**
 * Verifies an export. `evidence` holds the seals (`{number, hash}`) and the events (digests by ID) that the verifier
 * received earlier.
 */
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

/**
 * Detects the encoding of a text file saved on Windows: UTF-16 with or without a byte order mark, UTF-8, or the Thai
 * code page.
 */
function decoderFor(bytes) {
  const head = bytes.subarray(0, 512)
  const isHigh = (place) => head.filter((it, at) => at % 2 === place && [0, 0x0e].includes(it)).length > head.length / 4
  if (isHigh(1)) return new TextDecoder('utf-16le')
  if (isHigh(0)) return new TextDecoder('utf-16be')
  const text = bytes.toString()
  return new TextDecoder(text.includes('\ufffd') && !/[ก-๛]{3}/.test(text) ? 'windows-874' : 'utf-8')
}

async function* piecesOf(file) {
  let decoder
  for await (const bytes of createReadStream(file)) {
    decoder ??= decoderFor(bytes)
    yield decoder.decode(bytes, {stream: true})
  }
}

async function* linesOf(file) {
  yield* createInterface({input: Readable.from(piecesOf(file)), crlfDelay: Number.POSITIVE_INFINITY})
}

const plainText = (bytes) =>
  decoderFor(bytes)
    .decode(bytes)
    .replace(/[\0\p{Cf}]/gu, '')
    .replace(/[๐-๙]/g, (digit) => digit.charCodeAt(0) - 0x0e50)
    .replace(/[\s\x85>]+/g, ' ')
const unspaced = (text) => text.replaceAll(' ', '')

const wholeSeal =
  /mukda-seal0*(\d{1,9})events:0*(\d{1,10})sealed-at:(.{24})sealed-since:(.{24})root:(\w{64})previous:(\w{64})key:(.{43})signature:(.{86})/g
const lineOnPaper = /mukda-seal 0*(\d{1,9}) ((?: ?[\da-f]){64})(?![\da-f])/gi

/**
 * Extracts every seal from a file, even from a quoted or line-wrapped email.
 * @throws SyntaxError if there is no seal, or an incomplete one
 */
export function sealsIn(bytes) {
  const text = plainText(bytes)
  const rest = unspaced(text.replace(lineOnPaper, ''))
  const seals = []
  for (const [, number, digits] of text.matchAll(lineOnPaper))
    seals.push({number, hash: unspaced(digits).toLowerCase()})
  for (const [, ...values] of rest.matchAll(wholeSeal))
    seals.push({number: values[0], hash: sha256(...sealLines(values)).toString('hex')})
  // An email may mention the number of a seal that it contains. Any other `mukda-seal` marker starts an incomplete
  // seal, which would go unchecked.
  for (const [, number, more] of rest.replace(wholeSeal, '').matchAll(/mukda-seal(\d+)(events|[\da-f]{8})?/gi))
    if (more || !seals.some((seal) => seal.number === number))
      throw new SyntaxError('a seal in it is not whole. Copy each from mukda-seal to its end')
  if (seals.length === 0) throw new SyntaxError('it holds no seal. Save it as plain text, from mukda-seal to its end')
  return seals
}

/**
 * Adds a file of seals, or an earlier export, to the evidence. An export is parsed strictly, because if it were
 * mistaken for an email it would pass without its events being compared.
 */
async function addEvidence(file, {seals, events}) {
  const bytes = readFileSync(file)
  const isExport = /[\dA-Z]{26}[\da-f]{64}/.test(unspaced(plainText(bytes.subarray(0, 100_000))))
  if (!isExport) return void seals.push(...sealsIn(bytes))
  let newest
  for await (const seal of batchesIn(linesOf(file))) {
    for (const entry of seal.entries) events.set(...entry.split(' '))
    newest = seal
  }
  seals.push(newest)
}

async function evidenceIn(files) {
  const evidence = {seals: [], events: new Map()}
  const errors = []
  for (const file of files) await addEvidence(file, evidence).catch(({message}) => errors.push(`${file}: ${message}`))
  if (errors.length > 0) throw new Error([...errors, 'Nothing was checked.'].join('\n'))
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
