// Each event carries a MAC, so whoever has the database but not the keys can neither alter nor forge one.
import {createHmac, createSecretKey, type KeyObject} from 'node:crypto'
import {cacheFor, type Keys, keyFor} from '#lib'
import type {EventTable} from './tables.ts'

const none = '\x01'

/** All that an event says beside its id. Seals that were handed out depend on this text: it must never change. */
export const eventContent = (event: EventTable): string =>
  [
    event.at,
    event.accountId ?? none,
    event.actor,
    event.actingFor ?? none,
    event.type,
    event.subject,
    event.subjectId,
    event.unitId ?? none,
    event.address ?? none,
    event.requestId ?? none,
    event.payloadHash ?? none,
  ].join('\0')

const cachedKey = cacheFor<Keys, KeyObject>(1)

/** HMAC-SHA-256, cut to 132 bits. */
export function eventMac(keys: Keys, id: string, content: string): string {
  const key = cachedKey(keys, '', () => createSecretKey(keyFor(keys, 'event mac')))
  return createHmac('sha256', key).update(`${id}\0${content}`).digest('base64url').slice(0, 22)
}
