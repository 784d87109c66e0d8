// The leaves of a seal's Merkle tree: each event's id and a digest that reveals nothing about the event.
import {hash} from 'node:crypto'
import {type Database, eventMac, serialiseEvent} from '#core'
import {decryptBytes, encryptBytes, type Keys, readJson} from '#lib'
import {merkleRoot} from './merkle.ts'

export type StoredEvent = Database['event']

export type AuditEventMerkleLeaf = {id: string; digest: string}

/**
 * Hashes an audit event to make its leaf in a seal's Merkle tree. The event's message authentication code (MAC) serves
 * as a salt. An outsider therefore cannot test a guess about the event's content against the hash.
 */
export const buildSealLeaf = (event: StoredEvent): AuditEventMerkleLeaf => ({
  id: event.id,
  digest: hash('sha256', `${serialiseEvent(event)}\0${event.mac ?? '\x01'}`),
})

export const hasValidEventMac = (keys: Keys, event: StoredEvent): boolean =>
  event.mac !== null && event.mac === eventMac(keys, event.id, serialiseEvent(event))

export const serialiseMerkleLeaf = ({id, digest}: AuditEventMerkleLeaf): string => `${id} ${digest}`

export const calculateEventsMerkleRoot = (leaves: readonly AuditEventMerkleLeaf[]): string =>
  merkleRoot(leaves.map(serialiseMerkleLeaf))

/**
 * Truncates a digest for storage. The Merkle root proves that the trail changed; the short digest only has to locate
 * the change.
 */
const truncateDigest = (digest: string) => digest.slice(0, 16)

export const encryptSealedEventDigests = (
  keys: Keys,
  number: number,
  leaves: readonly AuditEventMerkleLeaf[],
): Buffer =>
  encryptBytes(
    keys.field,
    `trail seal ${number}`,
    Buffer.from(JSON.stringify(leaves.map(({id, digest}) => [id, truncateDigest(digest)]))),
  )

/**
 * Decrypts the truncated event hashes stored in an audit trail seal, and returns them by event ID. Returns null if the
 * data is damaged or the encryption keys have been rotated since sealing.
 */
export function decryptSealedEventDigests(
  keys: Keys,
  number: number,
  encrypted: Uint8Array,
): Map<string, string> | null {
  try {
    return new Map(readJson<[string, string][]>(decryptBytes(keys.field, `trail seal ${number}`, encrypted).toString()))
  } catch {
    return null
  }
}

export type SealedEventDifference = {event: string; problem: 'altered' | 'removed' | 'inserted' | 'reordered'}

/**
 * Lists the audit events that changed after sealing, by comparing their current hashes with the sealed ones. An event
 * counts as reordered if it now has the hash that was sealed for another event, and that other event no longer has it.
 */
export function compareEventsWithSealedDigests(
  sealed: ReadonlyMap<string, string>,
  leaves: readonly AuditEventMerkleLeaf[],
): SealedEventDifference[] {
  const present = new Map(leaves.map(({id, digest}) => [id, truncateDigest(digest)]))
  const displaced = new Set([...sealed].flatMap(([id, digest]) => (present.get(id) === digest ? [] : digest)))
  const found: SealedEventDifference[] = []
  for (const [event, digest] of present)
    if (sealed.get(event) !== digest)
      found.push({event, problem: displaced.has(digest) ? 'reordered' : sealed.has(event) ? 'altered' : 'inserted'})
  for (const event of sealed.keys()) if (!present.has(event)) found.push({event, problem: 'removed'})
  return found
}
