// The codes that people type: six digits from an app (RFC 6238), or a recovery code from paper.
import {hash, randomInt} from 'node:crypto'
import {Secret, TOTP} from 'otpauth'
import {blindIndex, decryptFieldText, encryptFieldText, type Keys, toComputerTime} from '#lib'
import {arabicDigits, cleanText} from '#thai'
import type {MfaSession} from './mfa.store.ts'
import type {AccountFactor} from './tables.ts'

const stepMs = 30_000

/** Normalises an entered code: converts Thai digits, removes spaces and hyphens, and converts to upper case. */
export const normaliseFactorCode = (typed: string): string =>
  arabicDigits(cleanText(typed)).replace(/[\s-]/g, '').toUpperCase()

export const isAuthenticatorAppCode = (code: string): boolean => /^\d{6}$/.test(code)

/**
 * Derives the TOTP secret that is shown when a user sets up an authenticator app. The secret stays the same until the
 * setup is complete, because a phone may reload the page when the user switches back from the app.
 */
export const deriveTotpKey = (keys: Keys, {id, appVersion}: MfaSession): string =>
  Secret.fromHex(blindIndex(keys, 'factor.app', `${id} ${appVersion ?? 0}`).slice(0, 40)).base32

/**
 * Builds the `otpauth` URL for the authenticator app's QR code. The names are in Latin letters, which every app can
 * display and which keep the QR code easy to scan.
 */
export const buildTotpUrl = (key: string, accountName: string): string =>
  new TOTP({issuer: 'Mukda', label: accountName, secret: key}).toString()

/**
 * Returns the 30-second TOTP step that the code matches, or null for a wrong code. The adjacent steps are accepted to
 * allow for clock drift.
 */
export function findTotpStep(key: string, code: string, now: string): number | null {
  const timestamp = toComputerTime(now)
  const off = isAuthenticatorAppCode(code)
    ? new TOTP({secret: key}).validate({token: code, timestamp, window: 1})
    : null
  return off === null ? null : Math.floor(timestamp / stepMs) + off
}

export const encryptTotpKey = (keys: Keys, accountId: string, key: string) =>
  encryptFieldText(keys, `factor.app ${accountId}`, key)

/**
 * Decrypts an authenticator app's TOTP key. Returns null if the installation's encryption keys have been lost and
 * replaced since it was stored.
 */
export function decryptTotpKey(keys: Keys, {accountId, secretSealed}: AccountFactor): string | null {
  try {
    return decryptFieldText(keys, `factor.app ${accountId}`, secretSealed ?? '')
  } catch {
    return null
  }
}

/** The characters used in recovery codes. Letters and digits that look alike are omitted. */
const recoveryCodeAlphabet = '23456789ABCDEFGHJKLMNPQRSTUVWXYZ'

export const formatInGroupsOfFour = (text: string, gap: string): string => text.replace(/.{4}(?=.)/g, `$&${gap}`)

/** Generates ten random recovery codes of 80 bits each. */
export const newRecoveryCodes = (): string[] =>
  Array.from({length: 10}, () =>
    formatInGroupsOfFour(Array.from({length: 16}, () => recoveryCodeAlphabet[randomInt(32)]).join(''), '-'),
  )

/**
 * Hashes a recovery code for storage. The hash uses none of the installation's keys, so that recovery codes still work
 * if those keys are lost.
 */
export const hashRecoveryCode = (accountId: string, code: string): string =>
  hash('sha256', `${accountId} ${normaliseFactorCode(code)}`)
