// The sign-in form's fields, the rate limits for failed attempts, and the validation of the redirect after sign-in.

import type {Translate} from '#core'
import {buildFormWidgets, field} from '#web'
import {requiredText} from '#web/fields'
import {normaliseUsername} from '../account/account.ts'
import {rawPasswordSchema} from '../password/new-password.ts'

export const signInFields = {
  accountName: field.custom(
    {kind: 'text', label: 'identity.account.accountName', autocomplete: 'username', max: 255},
    requiredText(255).transform(normaliseUsername),
  ),
  password: field.custom(
    {kind: 'password', label: 'identity.password.one', autocomplete: 'current-password'},
    rawPasswordSchema,
  ),
}

export const signInWidgets = (t: Translate) => buildFormWidgets(signInFields, 'identity', t).visible

/**
 * A rate limit with exponential backoff. After `free` failures the wait is `first` seconds, doubling with each failure
 * up to `most` seconds. The count resets after `forgotten` seconds without a failure.
 */
export type BackoffPolicy = {free: number; first: number; most: number; forgotten: number}

const secondsPerDay = 86_400

/**
 * The rate limits for failed sign-ins, designed so that an attacker cannot lock an account's owner out. Failures count
 * per pair of account and IP address, so attempts from elsewhere delay only the attacker. A browser that has signed in
 * to the account before has its own counter, unaffected by others at its address. No block is permanent.
 */
export const signInRateLimits = {
  pair: {free: 5, first: 5, most: 300, forgotten: secondsPerDay},
  /**
   * A stricter limit per account and IP address. It is used instead of `pair` while the account has many failed
   * sign-ins across all addresses.
   */
  pairUnderAttack: {free: 1, first: 30, most: 900, forgotten: secondsPerDay},
  device: {free: 5, first: 5, most: 300, forgotten: secondsPerDay},
  /** The limit per IP address. It is lenient, because many people share an office's address. */
  address: {free: 50, first: 5, most: 60, forgotten: 3600},
  /** The counter per account. It never causes a wait, and serves only to detect that the account is under attack. */
  account: {free: Number.POSITIVE_INFINITY, first: 0, most: 0, forgotten: secondsPerDay},
  /**
   * The rate limit for wrong entries of a setup code, a second-factor code, or the old password during a password
   * change.
   */
  code: {free: 5, first: 5, most: 300, forgotten: secondsPerDay},
} as const satisfies Record<string, BackoffPolicy>

/** An account counts as under attack after this many failures in a day, from any address. */
export const signInFailuresIndicatingAttack = 20

/** The seconds to wait after this many failures. */
export function calculateBackoffSeconds(failures: number, {free, first, most}: BackoffPolicy): number {
  if (failures < free) return 0
  return Math.min(first * 2 ** Math.min(failures - free, 30), most)
}

const placeholderOrigin = 'http://here.invalid'

/**
 * Returns `to` if it is a safe redirect path within this installation, and the home page otherwise. The result never
 * points to another host.
 */
export function toSafeRedirectPath(to: unknown): string {
  if (typeof to !== 'string' || !/^\/(?![/\\])[^\\\s]*$/.test(to)) return '/'
  if (!URL.canParse(to, placeholderOrigin)) return '/'
  const {origin, pathname, search} = new URL(to, placeholderOrigin)
  if (
    origin !== placeholderOrigin ||
    pathname.startsWith('//') ||
    /^\/(sign-in|sign-out|sign-on(?!\/provider)|setup|links)(\/|$)/.test(pathname)
  )
    return '/'
  return pathname + search
}
