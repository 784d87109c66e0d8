// The format of usernames, and the filters of the account list.
import type {Role} from '#core'

/** Matches a valid username: Latin letters, digits and . _ -, which every keyboard has. */
export const accountNamePattern = /^[a-z0-9][a-z0-9._-]{1,39}$/

/** Normalises a username, which is case-insensitive. */
export const normaliseUsername = (typed: string): string => typed.trim().toLowerCase()

export const accountStates = ['open', 'closed'] as const
type AccountState = (typeof accountStates)[number]

export type AccountSearch = {q: string | null; state: AccountState | null; role: Role | null; after: string | null}
