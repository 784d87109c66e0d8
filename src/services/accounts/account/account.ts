// The format of usernames, and the filters of the account list.
import {z} from 'zod'
import {type Role, roles} from '#core'
import {optionalChoice, optionalText} from '#web/fields'

/** Matches a valid username: Latin letters, digits and . _ -, which every keyboard has. */
export const accountNamePattern = /^[a-z0-9][a-z0-9._-]{1,39}$/

/** Normalises a username, which is case-insensitive. */
export const normaliseUsername = (typed: string): string => typed.trim().toLowerCase()

export const accountStates = ['open', 'closed'] as const
type AccountState = (typeof accountStates)[number]

export const accountSearchSchema = z.object({
  q: optionalText(100).catch(null),
  state: optionalChoice(accountStates).catch(null),
  role: optionalChoice(roles).catch(null),
  after: optionalText(40).catch(null),
})

export type AccountSearch = {q: string | null; state: AccountState | null; role: Role | null; after: string | null}
