// What a seal knows of each event: its id and a digest that gives nothing away.
import {hash} from 'node:crypto'
import {type Database, eventContent, eventMac} from '#core'
import {type Keys, openBytes, readJson, sealBytes} from '#lib'
import {merkleRoot} from './merkle.ts'

export type StoredEvent = Database['event']

export type Leaf = {id: string; digest: string}

/** The MAC is in the digest as a salt, so an outsider cannot confirm a guess. */
export const leafOf = (event: StoredEvent): Leaf => ({
  id: event.id,
  digest: hash('sha256', `${eventContent(event)}\0${event.mac ?? '\x01'}`),
})

export const hasTrueMac = (keys: Keys, event: StoredEvent): boolean =>
  event.mac !== null && event.mac === eventMac(keys, event.id, eventContent(event))

export const leafText = ({id, digest}: Leaf): string => `${id} ${digest}`

export const rootOf = (leaves: readonly Leaf[]): string => merkleRoot(leaves.map(leafText))

/** The root proves that something differs; this much is enough to tell what. */
const shortened = (digest: string) => digest.slice(0, 16)

export const encryptLeaves = (keys: Keys, number: number, leaves: readonly Leaf[]): Buffer =>
  sealBytes(
    keys.field,
    `trail seal ${number}`,
    Buffer.from(JSON.stringify(leaves.map(({id, digest}) => [id, shortened(digest)]))),
  )

/** Short digests by id. Null if they were damaged, or the keys were renewed since. */
export function decryptLeaves(keys: Keys, number: number, encrypted: Uint8Array): Map<string, string> | null {
  try {
    return new Map(readJson<[string, string][]>(openBytes(keys.field, `trail seal ${number}`, encrypted).toString()))
  } catch {
    return null
  }
}

export type Difference = {event: string; problem: 'altered' | 'removed' | 'inserted' | 'reordered'}

/** An event is reordered if it was sealed under another id, and is no longer there. */
export function differences(sealed: ReadonlyMap<string, string>, leaves: readonly Leaf[]): Difference[] {
  const present = new Map(leaves.map(({id, digest}) => [id, shortened(digest)]))
  const displaced = new Set([...sealed].flatMap(([id, digest]) => (present.get(id) === digest ? [] : digest)))
  const found: Difference[] = []
  for (const [event, digest] of present)
    if (sealed.get(event) !== digest)
      found.push({event, problem: displaced.has(digest) ? 'reordered' : sealed.has(event) ? 'altered' : 'inserted'})
  for (const event of sealed.keys()) if (!present.has(event)) found.push({event, problem: 'removed'})
  return found
}
