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
  /** When its owner last proved who he is, if he did after opening it. */
  provenAt: string | null
  /** How many authenticator apps were set up in this session. */
  appVersion: number | null
}

/** Why a grant or link that needs a second person took effect without one; always shown with it. */
export type Waived = 'first-run' | 'nobody-could' | 'console'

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
  waived: Waived | null
  confirmedBy: string | null
  confirmedAt: string | null
  revokedBy: string | null
  revokedAt: string | null
  /** Of a revoked role: the first day on which it was no longer held. Its `fromDay` if it was given by mistake. */
  endedOn?: string | null
  reason: string | null
  version: number
}

/** `confirmRole`: holders of this role may confirm too, within their own units, besides the overseers. */
export type AccountLinkTable = {
  id: string
  tokenHash: string
  accountId: string
  createdBy: string | null
  createdAt: string
  expiresAt: string
  awaitsSecond: number
  confirmRole: Role | null
  waived: Waived | null
  confirmedBy: string | null
  confirmedAt: string | null
  usedAt: string | null
  endedAt: string | null
  version: number
}
