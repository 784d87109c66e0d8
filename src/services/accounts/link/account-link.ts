// A one-time link: whoever has it can set the account's password, once and for a limited time.
import type {Role} from '#core'
import {addMs, dayMs, maxBackwardClockJumpMs} from '#lib'
import {isPrivilegedRole, isSingleRecordRole} from '../role-grant/role-grant.ts'
import type {AccountLinkTable} from '../tables.ts'

/** Days for which a link can be used after it was made or, if it needs a second person, after it was confirmed. */
const linkDays = 3

export const passwordLinkExpiry = (from: string, days = linkDays): string => addMs(from, days * dayMs)

/** Matches a link's token: 32 random bytes in base64url. */
export const passwordLinkTokenPattern = /^[\w-]{43}$/

export type PasswordLinkState = 'waiting' | 'open' | 'used' | 'ended' | 'expired'

type LinkTimestamps = Pick<
  AccountLinkTable,
  'awaitsSecond' | 'confirmedAt' | 'usedAt' | 'endedAt' | 'expiresAt' | 'createdAt'
>

export function passwordLinkState(link: LinkTimestamps, now: string): PasswordLinkState {
  if (link.usedAt !== null) return 'used'
  if (link.endedAt !== null) return 'ended'
  // A link dated in the future also counts as expired. It was created while the clock was ahead, and would otherwise
  // last too long.
  if (link.expiresAt <= now || (link.confirmedAt ?? link.createdAt) > addMs(now, maxBackwardClockJumpMs))
    return 'expired'
  return link.awaitsSecond === 1 && link.confirmedAt === null ? 'waiting' : 'open'
}

/**
 * Determines who must approve a password reset. Approval is `needed` if the account has a privileged role, and an
 * oversight officer can give it. If the account has exactly one such role, `confirmRole` may name that role, so that
 * another user in the role can approve too.
 */
export function getPasswordResetApprovalRule(heldRoles: Role[]): {needed: boolean; confirmRole: Role | null} {
  const powerful = [...new Set(heldRoles.filter(isPrivilegedRole))]
  const [only] = powerful
  const confirms = powerful.length === 1 && only !== undefined && !isSingleRecordRole(only)
  return {needed: powerful.length > 0, confirmRole: confirms ? only : null}
}
