import type {Role} from '#core'
import type {Lang} from '#thai'

declare module '#core' {
  interface Database {
    account: AccountTable
    session: SessionTable
    roleGrant: RoleGrantTable
    accountLink: AccountLinkTable
    signInFailure: {keyHash: string; failures: number; lastAt: string; waitUntil: string}
  }
}

export type AccountTable = {
  id: string
  accountName: string
  name: string
  passwordHash: string | null
  officialId: string | null
  lang: Lang
  accessVersion: number
  createdAt: string
  lastSignInAt: string | null
  closedAt: string | null
  closedOn?: string | null
  version: number
}

export type SessionTable = {
  id: string
  tokenHash: string
  accountId: string
  createdAt: string
  lastSeenAt: string
  address: string | null
  agent: string | null
  /** 1 until the session has passed the second factor. */
  awaitsSecond: number | null
  /** When the user last verified their identity in this session. Null if they have not done so since it was opened. */
  provenAt: string | null
  /** How many authenticator apps were set up in this session. */
  appVersion: number | null
}

/**
 * The reason why a role grant or password setup link took effect without the required second person. It is always
 * displayed with the grant or link.
 */
export type ConfirmationWaiver = 'first-run' | 'nobody-could' | 'console'

export type RoleGrantTable = {
  id: string
  accountId: string
  role: Role
  scopeKind: string
  scopeId: string | null
  fromDay: string
  toDay: string | null
  grantedBy: string | null
  grantedAt: string
  awaitsSecond: number
  waived: ConfirmationWaiver | null
  confirmedBy: string | null
  confirmedAt: string | null
  revokedBy: string | null
  revokedAt: string | null
  /**
   * For a revoked role, the first date on which it was no longer held. It equals `fromDay` if the role was granted by
   * mistake.
   */
  endedOn?: string | null
  reason: string | null
  version: number
}

/**
 * A one-time link with which a user sets their password. It may need a second person's confirmation before it works.
 * Oversight officers can give that confirmation, and so can users with the role `confirmRole`, within their own units.
 */
export type AccountLinkTable = {
  id: string
  tokenHash: string
  accountId: string
  createdBy: string | null
  createdAt: string
  expiresAt: string
  awaitsSecond: number
  confirmRole: Role | null
  waived: ConfirmationWaiver | null
  confirmedBy: string | null
  confirmedAt: string | null
  usedAt: string | null
  endedAt: string | null
  version: number
}
