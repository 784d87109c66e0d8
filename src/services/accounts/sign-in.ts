// The sign-in form's fields, the rate limits for failed attempts, and the validation of the redirect after sign-in.

import type {Translate} from '#core'
import {field, widgetsOf} from '#web'
import {requiredText} from '#web/fields'
import {plainAccountName} from './account.ts'
import {typedPassword} from './new-password.ts'

export const signInFields = {
  accountName: field.custom(
    {kind: 'text', label: 'identity.account.accountName', autocomplete: 'username', max: 255},
    requiredText(255).transform(plainAccountName),
  ),
  password: field.custom(
    {kind: 'password', label: 'identity.password.one', autocomplete: 'current-password'},
    typedPassword,
  ),
}

export const signInWidgets = (t: Translate) => widgetsOf(signInFields, 'identity', t).visible

/**
 * A rate limit with exponential backoff. After `free` failures the wait is `first` seconds, doubling with each failure
 * up to `most` seconds. The count resets after `forgotten` seconds without a failure.
 */
export type Limit = {free: number; first: number; most: number; forgotten: number}

const day = 86_400

/**
 * The rate limits for failed sign-ins, designed so that an attacker cannot lock an account's owner out. Failures count
 * per pair of account and IP address, so attempts from elsewhere delay only the attacker. A browser that has signed in
 * to the account before has its own counter, unaffected by others at its address. No block is permanent.
 */
export const limits = {
  pair: {free: 5, first: 5, most: 300, forgotten: day},
  /** Replaces `pair` while somebody tries the same account from many addresses. */
  pairUnderAttack: {free: 1, first: 30, most: 900, forgotten: day},
  device: {free: 5, first: 5, most: 300, forgotten: day},
  /** The limit per IP address. It is lenient, because many people share an office's address. */
  address: {free: 50, first: 5, most: 60, forgotten: 3600},
  /** The counter per account. It never causes a wait, and serves only to detect that the account is under attack. */
  account: {free: Number.POSITIVE_INFINITY, first: 0, most: 0, forgotten: day},
  /** The limit for the setup code, the old password during a password change, and second-factor codes. */
  code: {free: 5, first: 5, most: 300, forgotten: day},
} as const satisfies Record<string, Limit>

/** An account counts as under attack after this many failures in a day, from any address. */
export const attackFrom = 20

/** The seconds to wait after this many failures. */
export function waitAfter(failures: number, {free, first, most}: Limit): number {
  if (failures < free) return 0
  return Math.min(first * 2 ** Math.min(failures - free, 30), most)
}

const here = 'http://here.invalid'

/**
 * Returns `to` if it is a safe redirect path within this installation, and the home page otherwise. The result never
 * points to another host.
 */
export function localPath(to: unknown): string {
  if (typeof to !== 'string' || !/^\/(?![/\\])[^\\\s]*$/.test(to)) return '/'
  if (!URL.canParse(to, here)) return '/'
  const {origin, pathname, search} = new URL(to, here)
  if (
    origin !== here ||
    pathname.startsWith('//') ||
    /^\/(sign-in|sign-out|sign-on(?!\/provider)|setup|links)(\/|$)/.test(pathname)
  )
    return '/'
  return pathname + search
}
