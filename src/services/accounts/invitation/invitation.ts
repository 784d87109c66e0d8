// Accounts for many officials of the register at once, each with a one-time link on a slip or in a mail.
import type {Role} from '#core'
import {accountNamePattern, plainAccountName} from '../account.ts'

export const invitationsPath = '/accounts/from-register'

/** Slips travel to the agencies by hand, so their links last longer than one that is handed over at the desk. */
export const invitationDays = 14

/** More would hold up everybody else's changes for too long. */
export const mostInvited = 1000

export const contactRoles = ['auditee-contact', 'centre-contact', 'control-contact'] as const satisfies Role[]

export const deliveries = ['slips', 'mail'] as const

/** An official in service whose account is open, or who has none. */
export type Invitee = {
  id: string
  name: string
  post: string | null
  email: string | null
  unitId: string
  /** The agency or office that his unit is, or is a group of. */
  office: Office
  /** He neither directs a unit nor ever had a role or a mandate, so his account opens only what is his own. */
  isPlain: boolean
  accountId: string | null
  accountName: string | null
  state: 'none' | 'lapsed' | 'invited' | 'used'
}

export type Office = {id: string; name: string; kind: string; unitIds: string[]}

/** How many of an office the reader may invite: in all, who have never signed in, and who need a link. */
export type Staff = {office: Office; all: number; unused: number; needingLink: number}

/** Whole offices are invited without those whose slip is still on its way. */
export const needsLink = ({state}: Pick<Invitee, 'state'>): boolean => state === 'none' || state === 'lapsed'

/** The heads of the province and of its own office have roles of their own, which are given one by one. */
export const hasUnitHead = ({kind}: Office): boolean => kind === 'agency' || kind === 'district-office'

/** A free account name: the beginning of the mail address where that will do, else `user` and a number. */
export function freeAccountName(email: string | null, taken: ReadonlySet<string>): string {
  const own = plainAccountName(email?.split('@')[0] ?? '').slice(0, 34)
  const stem = accountNamePattern.test(own) ? own : 'user'
  if (stem === own && !taken.has(own)) return own
  let number = stem === own ? 2 : 1
  while (taken.has(`${stem}${number}`)) number += 1
  return `${stem}${number}`
}
