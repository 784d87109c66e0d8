// The server's part of the offline outbox (`outbox.page.js`). A device encrypts each waiting matter for the
// installation's public key, so that only a signed-in officer of the centre can have it opened again.
import {createECDH, hash} from 'node:crypto'
import type {Actor} from '#core'
import {decryptFieldText, derivePurposeKey, encryptFieldText, invalidField, type Keys} from '#lib'
import {newMatterPath, outboxKeyPath} from './entry.ts'

const purpose = 'matter outbox'

function deriveKeyPair(keys: Keys) {
  const pair = createECDH('prime256v1')
  pair.setPrivateKey(derivePurposeKey(keys, purpose))
  return pair
}

/** `officer` is the user's encrypted name, which the device sends back with each matter that the user typed. */
export const buildOutboxViewModel = (keys: Keys, {name}: Actor, follow: string | null) => ({
  entry: newMatterPath,
  follow,
  keyAddress: outboxKeyPath,
  publicKey: deriveKeyPair(keys).getPublicKey('base64'),
  officer: encryptFieldText(keys, purpose, name),
})

/**
 * Returns the AES key of one waiting matter, given the public key that the device generated for it.
 * @throws Refusal invalid
 */
export function deriveOutboxEntryKey(keys: Keys, devicePublicKey: string): string {
  try {
    return hash('sha256', deriveKeyPair(keys).computeSecret(devicePublicKey, 'base64'), 'base64')
  } catch {
    throw invalidField('publicKey', 'form.required')
  }
}

/** Returns the name of the officer who typed a matter, or null if the device sent no genuine value. */
export function readOutboxOfficer(keys: Keys, officer: string | null): string | null {
  try {
    return officer ? decryptFieldText(keys, purpose, officer) : null
  } catch {
    return null
  }
}
