// Each event carries a MAC, so whoever has the database but not the keys can neither alter nor forge one.
import {createHmac, createSecretKey, type KeyObject} from 'node:crypto'
import {createObjectCache, derivePurposeKey, type Keys} from '#lib'
import type {EventTable} from './tables.ts'

const nullMarker = '\x01'

/**
 * Serialises all fields of an event except its ID, for hashing. The format must never change, because audit trail seals
 * already issued depend on it.
 */
export const serialiseEvent = (event: EventTable): string =>
  `${event.at}\0${event.accountId ?? nullMarker}\0${event.actor}\0${event.actingFor ?? nullMarker}\0${event.type}\0` +
  `${event.subject}\0${event.subjectId}\0${event.unitId ?? nullMarker}\0${event.address ?? nullMarker}\0` +
  `${event.requestId ?? nullMarker}\0${event.payloadHash ?? nullMarker}`

const cachedKey = createObjectCache<Buffer, KeyObject>(1)

/** HMAC-SHA-256, cut to 132 bits. */
export function eventMac(keys: Keys, id: string, content: string): string {
  const key = cachedKey(keys.field, '', () => createSecretKey(derivePurposeKey(keys, 'event mac')))
  return createHmac('sha256', key).update(`${id}\0${content}`).digest('base64url').slice(0, 22)
}
