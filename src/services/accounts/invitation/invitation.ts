// Invitations create accounts for many officials of the personnel register at once. Each official gets a one-time
// password setup link, printed on a slip or sent by email.
import type {Role} from '#core'
import {accountNamePattern, normaliseUsername} from '../account/account.ts'

export const invitationsPath = '/accounts/from-register'
export const staffRolesPath = '/accounts/staff'
export const invitationConfirmationPath = '/accounts/confirmations/invitations'

/**
 * The number of days for which an invitation link is valid. It outlasts an ordinary password setup link, because
 * printed slips are delivered to the agencies by hand.
 */
export const invitationValidityDays = 14

/**
 * The maximum number of officials invited at once. A larger transaction would block other users' changes for too long.
 */
export const maxInvitees = 1000

export const agencyContactRoles = ['auditee-contact', 'centre-contact', 'control-contact'] as const satisfies Role[]

export const invitationDeliveryMethods = ['slips', 'mail'] as const

/** An official who can be invited: in service, and with either an open account or no account. */
export type Invitee = {
  id: string
  name: string
  post: string | null
  email: string | null
  unitId: string
  /** The official's agency or office. For a member of a group, this is the office that the group belongs to. */
  office: InvitationOffice
  /**
   * True if the official has no executive or managerial position and never had a role or mandate, so that the account
   * can access only its owner's data.
   */
  isPlain: boolean
  accountId: string | null
  accountName: string | null
  state: 'none' | 'lapsed' | 'invited' | 'used'
}

export type InvitationOffice = {id: string; name: string; kind: string; unitIds: string[]}

/**
 * Counts of an office's officials whom the caller may invite: the total, those who have never signed in (`unused`), and
 * those among them who have no valid password setup link (`needingLink`).
 */
export type OfficeInviteeCounts = {office: InvitationOffice; all: number; unused: number; needingLink: number}

/**
 * Whether the official has no account, or an unused account without a valid link. Inviting a whole office skips
 * officials whose earlier link is still valid.
 */
export const needsInvitationLink = ({state}: Pick<Invitee, 'state'>): boolean => state === 'none' || state === 'lapsed'

/**
 * Whether the office's head gets the `unit-head` role. The heads of the province and of the Provincial Office have
 * dedicated roles, which are granted individually.
 */
export const officeUsesUnitHeadRole = ({kind}: InvitationOffice): boolean =>
  kind === 'agency' || kind === 'district-office'

/**
 * Generates an unused username from the local part of the email address, adding a number if it is taken. Without a
 * suitable address, the name is `user` and a number.
 */
export function generateAccountName(email: string | null, taken: ReadonlySet<string>): string {
  const own = normaliseUsername(email?.split('@')[0] ?? '').slice(0, 34)
  const stem = accountNamePattern.test(own) ? own : 'user'
  if (stem === own && !taken.has(own)) return own
  let number = stem === own ? 2 : 1
  while (taken.has(`${stem}${number}`)) number += 1
  return `${stem}${number}`
}
