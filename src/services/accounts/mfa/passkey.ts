// Passkeys (WebAuthn): builds the options for the browser and verifies its response.
import {hash} from 'node:crypto'
import {isIP} from 'node:net'
import {blindIndex, type Keys, once, readJson} from '#lib'
import type {MfaSession} from './mfa.store.ts'
import type {AccountFactor} from './tables.ts'

const webauthn = once(() => import('@simplewebauthn/server'))

/** The relying party of a passkey, and the challenge that it has to sign. */
export type PasskeyChallenge = {origin: string; rpID: string; challenge: string}

type Credential = {id: string; publicKey: string; counter: number; transports: string[]}

/**
 * Builds a session's WebAuthn challenge, which changes after each verification so that a response cannot be replayed.
 * Returns null for a site URL at which browsers offer no passkeys: an IP address, or plain HTTP other than on
 * localhost.
 */
export function buildPasskeyChallenge(siteUrl: string, keys: Keys, session: MfaSession): PasskeyChallenge | null {
  const url = URL.parse(siteUrl)
  if (!url || isIP(url.hostname.replace(/^\[|\]$/g, ''))) return null
  if (url.protocol !== 'https:' && url.hostname !== 'localhost') return null
  const challenge = blindIndex(keys, 'factor.passkey', `${session.id} ${session.provenAt}`)
  return {origin: url.origin, rpID: url.hostname, challenge}
}

const parseCredential = ({credential}: AccountFactor): Credential => readJson<Credential>(credential ?? '')

const listCredentialDescriptors = (factors: AccountFactor[]) =>
  factors
    .filter(({kind}) => kind === 'passkey')
    .map(parseCredential)
    .map(({id, transports}) => ({id, transports}))

const timeout = 120_000

/**
 * Builds the values that a WebAuthn response must match. User verification is not required: a passkey is only the
 * second factor, so possession of the device is enough.
 */
const buildExpectedValues = ({origin, rpID, challenge}: PasskeyChallenge) => ({
  expectedOrigin: origin,
  expectedRPID: rpID,
  expectedChallenge: Buffer.from(challenge).toString('base64url'),
  requireUserVerification: false,
})

export const buildPasskeyRegistrationOptions = async (
  {rpID, challenge}: PasskeyChallenge,
  owner: {id: string; accountName: string; name: string},
  factors: AccountFactor[],
) =>
  (await webauthn()).generateRegistrationOptions({
    rpName: 'Mukda',
    rpID,
    challenge,
    timeout,
    userID: new TextEncoder().encode(owner.id),
    userName: owner.accountName,
    userDisplayName: owner.name,
    excludeCredentials: listCredentialDescriptors(factors),
  })

export const buildPasskeySignInOptions = async ({rpID, challenge}: PasskeyChallenge, factors: AccountFactor[]) =>
  (await webauthn()).generateAuthenticationOptions({
    rpID,
    challenge,
    timeout,
    allowCredentials: listCredentialDescriptors(factors),
  })

/**
 * Verifies a WebAuthn registration response and returns the columns to store for the new passkey, or null if
 * verification fails.
 */
export async function verifyPasskeyRegistration(answer: string, passkeyChallenge: PasskeyChallenge) {
  const {verifyRegistrationResponse} = await webauthn()
  try {
    const {registrationInfo} = await verifyRegistrationResponse({
      response: JSON.parse(answer),
      ...buildExpectedValues(passkeyChallenge),
    })
    if (!registrationInfo) return null
    const {id, publicKey, counter, transports = []} = registrationInfo.credential
    const credential: Credential = {
      id,
      publicKey: Buffer.from(publicKey).toString('base64url'),
      counter,
      transports: transports.filter((transport) => typeof transport === 'string' && transport.length < 20).slice(0, 10),
    }
    return {lookupHash: hash('sha256', id), credential: JSON.stringify(credential)}
  } catch {
    return null
  }
}

/**
 * Verifies a WebAuthn authentication response and returns the passkey with its updated counter, or null if verification
 * fails.
 */
export async function verifyPasskeySignature(
  answer: string,
  passkeyChallenge: PasskeyChallenge,
  factors: AccountFactor[],
) {
  const {verifyAuthenticationResponse} = await webauthn()
  try {
    const response = JSON.parse(answer)
    const passkey = factors.find((each) => each.kind === 'passkey' && each.lookupHash === hash('sha256', response.id))
    if (!passkey) return null
    const stored = parseCredential(passkey)
    const credential = {...stored, publicKey: new Uint8Array(Buffer.from(stored.publicKey, 'base64url'))}
    const {verified, authenticationInfo} = await verifyAuthenticationResponse({
      response,
      credential,
      ...buildExpectedValues(passkeyChallenge),
    })
    if (!verified) return null
    return {id: passkey.id, credential: JSON.stringify({...stored, counter: authenticationInfo.newCounter})}
  } catch {
    return null
  }
}
