// The codes that people type: six digits from an app (RFC 6238), or a recovery code from paper.
import {hash, randomInt} from 'node:crypto'
import {Secret, TOTP} from 'otpauth'
import {blindIndex, type Keys, seal, unseal} from '#lib'
import {arabicDigits, cleanText} from '#thai'
import type {Session} from './mfa.store.ts'
import type {Factor} from './tables.ts'

const stepMs = 30_000

/** A code without the gaps it is shown with, in whichever digits and case it was typed. */
export const plainCode = (typed: string): string => arabicDigits(cleanText(typed)).replace(/[\s-]/g, '').toUpperCase()

export const isAppCode = (code: string): boolean => /^\d{6}$/.test(code)

/**
 * The TOTP key offered to a new app. It stays the same until an app is set up with it, because a phone may reload the
 * page when its owner comes back from the app.
 */
export const offeredKey = (keys: Keys, {id, appVersion}: Session): string =>
  Secret.fromHex(blindIndex(keys, 'factor.app', `${id} ${appVersion ?? 0}`).slice(0, 40)).base32

/** What the QR code says. The name is in Latin letters, which every app shows and which keep the picture coarse. */
export const appUrl = (key: string, accountName: string): string =>
  new TOTP({issuer: 'Mukda', label: accountName, secret: key}).toString()

/** The 30-second step that the code belongs to: the current one, or a neighbour to allow for clock drift. */
export function stepOf(key: string, code: string, now: string): number | null {
  const timestamp = Date.parse(now)
  const off = isAppCode(code) ? new TOTP({secret: key}).validate({token: code, timestamp, window: 1}) : null
  return off === null ? null : Math.floor(timestamp / stepMs) + off
}

export const sealKey = (keys: Keys, accountId: string, key: string) => seal(keys, `factor.app ${accountId}`, key)

/** Null when the installation's keys were lost and renewed since. */
export function keyOf(keys: Keys, {accountId, secretSealed}: Factor): string | null {
  try {
    return unseal(keys, `factor.app ${accountId}`, secretSealed ?? '')
  } catch {
    return null
  }
}

/** Without the letters and digits that look alike. */
const letters = '23456789ABCDEFGHJKLMNPQRSTUVWXYZ'

export const inFours = (text: string, gap: string): string => text.replace(/.{4}(?=.)/g, `$&${gap}`)

/** Ten codes of 80 bits. */
export const newRecoveryCodes = (): string[] =>
  Array.from({length: 10}, () => inFours(Array.from({length: 16}, () => letters[randomInt(32)]).join(''), '-'))

/** Made without a key of the installation, so that the codes still work when those are lost. */
export const recoveryHash = (accountId: string, code: string): string =>
  hash('sha256', `${accountId} ${plainCode(code)}`)
