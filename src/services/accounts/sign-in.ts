// Signing in: the form, how long to wait after wrong answers, and where people may be led afterwards.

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
 * After `free` failures the person waits: `first` seconds, then twice as long each time, but never longer than `most`.
 * Failures are forgotten after `forgotten` seconds without another.
 */
export type Limit = {free: number; first: number; most: number; forgotten: number}

const day = 86_400

/**
 * Nobody can lock an owner out. Failures count for the pair of account and address, so a stranger's attempts elsewhere
 * delay only the stranger. A browser that has signed in to the account before has a count of its own, and neither its
 * address nor what others do there delays it. Every wait ends.
 */
export const limits = {
  pair: {free: 5, first: 5, most: 300, forgotten: day},
  /** Replaces `pair` while somebody tries the same account from many addresses. */
  pairUnderAttack: {free: 1, first: 30, most: 900, forgotten: day},
  device: {free: 5, first: 5, most: 300, forgotten: day},
  /** Many people share an office's address, so only many failures make it wait, and not for long. */
  address: {free: 50, first: 5, most: 60, forgotten: 3600},
  /** Never makes anybody wait: it only shows that an account is under attack. */
  account: {free: Number.POSITIVE_INFINITY, first: 0, most: 0, forgotten: day},
  /** The code of the first run, the old password when it is changed, and the codes of the second factor. */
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

/** A path of this installation, or the home page: never another host, however it is written. */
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
