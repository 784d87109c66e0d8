// An account: who may sign in, under which name, and whose it is.
import {z} from 'zod'
import {langs, type Role, roles} from '#core'
import {optionalChoice, optionalText, requiredText} from '#web/fields'

/** What people type to sign in: Latin letters, digits and . _ - which every keyboard has. */
const accountNamePattern = /^[a-z0-9][a-z0-9._-]{1,39}$/

/** Account names ignore case. */
export const plainAccountName = (typed: string): string => typed.trim().toLowerCase()

export const accountNameField = requiredText(40)
  .transform(plainAccountName)
  .refine((name) => accountNamePattern.test(name), 'identity.account.nameForm')

export const nameField = requiredText(255)

/** The language defaults to Thai. */
const langField = optionalChoice(langs).transform((lang) => lang ?? 'th')

export const newAccount = z.object({
  accountName: accountNameField,
  name: nameField,
  lang: langField,
  officialId: optionalText(26),
})

export const accountChange = z.object({
  name: nameField,
  version: z.coerce.number('form.unreadable').int(),
})

export const ownSettings = z.object({lang: langField})

/** The official who owns the account; nothing when it belongs to none. */
export const accountTie = z.object({officialId: optionalText(26)})

export const accountClosure = z.object({reason: requiredText(2000)})

export const accountReopening = z.object({})

export const accountStates = ['open', 'closed'] as const
type AccountState = (typeof accountStates)[number]

export const accountSearch = z.object({
  q: optionalText(100).catch(null),
  state: optionalChoice(accountStates).catch(null),
  role: optionalChoice(roles).catch(null),
  after: optionalText(40).catch(null),
})

export type AccountSearch = {q: string | null; state: AccountState | null; role: Role | null; after: string | null}
