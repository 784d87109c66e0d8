// A seal as text, and its signature. `bin/verify-trail.mjs` reads the same format, which is described in
// docs/reference/seals.md.
import {createPrivateKey, createPublicKey, hash, type KeyObject, sign, verify} from 'node:crypto'
import {blindIndex, createObjectCache, derivePurposeKey, type Keys} from '#lib'
import {arabicDigits} from '#thai'

export type Seal = {
  number: number
  /** The total number of events in this seal and all earlier seals. */
  events: number
  sealedAt: string
  /** When the first seal was created. Older events are protected only in the state they had at that time. */
  since: string
  root: string
  /** The hash of the seal before it. */
  previous: string
  publicKey: string
  signature: string
}

/** Identifies a seal and, through the hash chain, all earlier seals. */
export type SealReference = {number: number; hash: string}

export const noPreviousSealHash = '0'.repeat(64)

const signedText = (seal: Omit<Seal, 'signature'>): string => `mukda-seal ${seal.number}
events: ${seal.events}
sealed-at: ${seal.sealedAt}
sealed-since: ${seal.since}
root: ${seal.root}
previous: ${seal.previous}
key: ${seal.publicKey}
`

export const serialiseTrailSeal = (seal: Seal): string => `${signedText(seal)}signature: ${seal.signature}\n`

export const sealHash = (seal: Seal): string => hash('sha256', serialiseTrailSeal(seal))

export const calculateTrailSealMac = (keys: Keys, seal: Seal): string =>
  blindIndex(keys, 'trail seal', serialiseTrailSeal(seal))

/** Formats a seal as one short line that can be printed on a document and typed back in. */
export const formatShortTrailSeal = (seal: Seal): string =>
  `mukda-seal ${seal.number} ${sealHash(seal).match(/.{8}/g)?.join(' ')}`

export const sealFileName = ({number}: Seal): string => `mukda-seal-${number}.txt`

export const maxSealTextLength = 20_000

const fullSealPattern =
  /mukda-seal(\d{1,9})events:(\d{1,10})sealed-at:(.{24})sealed-since:(.{24})root:(\w{64})previous:(\w{64})key:(.{43})signature:(.{86})/
const shortSealPattern = /mukda-seal[\s>]+(\d{1,9})\s((?:[\s>]*[\da-f]){64})(?![\da-f])/i
const withoutLayout = (text: string) => text.replace(/[\s>]/g, '')

/** Parses a seal in its full or short form, even from a quoted or line-wrapped email. */
export function parseSealReference(input: string): SealReference | null {
  if (input.length > maxSealTextLength) return null
  // Remove the NUL characters that appear when a UTF-16 file from Notepad is read as UTF-8.
  const text = arabicDigits(input).replace(/[\0\p{Cf}]/gu, '')
  const found = fullSealPattern.exec(withoutLayout(text))
  if (found) {
    const [, number, events, sealedAt = '', since = '', root = '', previous = '', publicKey = '', signature = ''] =
      found
    const seal = {number: Number(number), events: Number(events), sealedAt, since, root, previous, publicKey, signature}
    return {number: seal.number, hash: sealHash(seal)}
  }
  const [, number, digits] = shortSealPattern.exec(text) ?? []
  return digits ? {number: Number(number), hash: withoutLayout(digits).toLowerCase()} : null
}

/** The fixed PKCS #8 header that precedes the 32 raw bytes of an Ed25519 private key. */
const pkcs8Head = Buffer.from('302e020100300506032b657004220420', 'hex')
const cachedKey = createObjectCache<Buffer, KeyObject>(1)

const deriveSealPrivateKey = (keys: Keys): KeyObject =>
  cachedKey(keys.field, '', () =>
    createPrivateKey({
      key: Buffer.concat([pkcs8Head, derivePurposeKey(keys, 'trail seal')]),
      format: 'der',
      type: 'pkcs8',
    }),
  )

export const deriveSealPublicKey = (keys: Keys): string => deriveSealPrivateKey(keys).export({format: 'jwk'}).x ?? ''

export function signSeal(keys: Keys, content: Omit<Seal, 'publicKey' | 'signature'>): Seal {
  const unsigned = {...content, publicKey: deriveSealPublicKey(keys)}
  return {
    ...unsigned,
    signature: sign(null, Buffer.from(signedText(unsigned)), deriveSealPrivateKey(keys)).toString('base64url'),
  }
}

/** Returns whether a seal's signature is valid for the public key stated in the seal. */
export function hasValidSealSignature(seal: Seal): boolean {
  try {
    const key = createPublicKey({key: {kty: 'OKP', crv: 'Ed25519', x: seal.publicKey}, format: 'jwk'})
    return verify(null, Buffer.from(signedText(seal)), key, Buffer.from(seal.signature, 'base64url'))
  } catch {
    return false
  }
}
