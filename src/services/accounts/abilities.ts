import type {DefineAbilities, Role} from '#core'
import {initialOverseerRoles, overseerRoles} from '#services/alerts'
import {
  isSingleRecordRole,
  privilegedRoles,
  provincialHrRoles,
  rolesNotifiedOfGrantByOrder,
} from './role-grant/role-grant.ts'

declare module '#core' {
  interface Permissions {
    Account: 'read' | 'settle' | 'create' | 'change' | 'tie' | 'close' | 'reopen' | 'link'
    /**
     * `recover` is the permission to approve a password reset link or a two-factor reset for the user who has this
     * role. See `peer-scope.store.ts`.
     */
    RoleGrant: 'read' | 'grant' | 'revoke' | 'replace' | 'confirm' | 'refuse' | 'record' | 'follow' | 'recover'
    AccountLink: 'read' | 'confirm'
    /** `request` creates an account whose password setup link works only once an oversight officer confirms it. */
    Invitation: 'make' | 'request'
  }
}

const heads = ['unit-head', 'head-of-office'] as const

/**
 * Permissions for accounts and role assignments. The administrator manages accounts, roles and settings, but no
 * department's records. Users cannot grant themselves a role, or link their own account to an official, which would
 * show them that official's file. A second person's confirmation must come from neither the granter nor the recipient.
 * An oversight officer can confirm any role. A peer, who holds the same role, can confirm it only within the units of
 * their own assignment.
 */
export const abilities: DefineAbilities = ({actor, allow, forbid, has, units}) => {
  const me = actor.accountId
  if (me) {
    allow(['read', 'settle'], 'Account', {id: me})
    allow('read', 'RoleGrant', {accountId: me})
  }
  if (has('administrator') || actor.kind === 'console' || actor.kind === 'system') {
    allow(['read', 'create', 'change', 'tie', 'close', 'reopen', 'link'], 'Account')
    allow(['read', 'grant', 'revoke', 'replace'], 'RoleGrant')
    allow('read', 'AccountLink')
    allow('make', 'Invitation')
    allow(['read', 'change'], 'Setting')
  }
  if (has(...provincialHrRoles))
    allow('make', 'Invitation', {unitId: {$in: units(...provincialHrRoles)}, isPlain: true})
  // A head can see which vacated roles in their office have no successor.
  if (has(...heads)) allow('replace', 'RoleGrant', {scopeId: {$in: units(...heads)}})
  if (!me) return
  forbid(['tie', 'close', 'link'], 'Account', {id: me})
  forbid('grant', 'RoleGrant', {accountId: me})
  const waiting = {awaitsSecond: true, confirmedAt: null}
  const byAnother = {...waiting, revokedAt: null, grantedBy: {$ne: me}, accountId: {$ne: me}}
  if (has(...provincialHrRoles) && !actor.token) allow('record', 'RoleGrant', byAnother)
  if (has(...provincialHrRoles, ...rolesNotifiedOfGrantByOrder))
    allow(['read', 'follow'], 'RoleGrant', {awaitsSecond: true})
  if (has(...initialOverseerRoles))
    allow('refuse', 'RoleGrant', {
      waived: {$in: ['nobody-could', 'console']},
      revokedAt: null,
      role: {$nin: [...initialOverseerRoles]},
    })
  const isOverseer = has(...overseerRoles)
  const peerRoles = privilegedRoles.filter((role) => has(role) && !isSingleRecordRole(role))
  if (!isOverseer && peerRoles.length === 0) return
  const scopeOf = (role: Role) =>
    actor.grants.some((grant) => grant.role === role && grant.scopeKind === 'everywhere')
      ? {}
      : {scopeId: {$in: units(role)}}
  const confirmable = isOverseer
    ? [{role: {$in: privilegedRoles}}]
    : peerRoles.map((role) => ({role, ...scopeOf(role)}))
  for (const grants of confirmable) {
    allow('read', 'RoleGrant', {...grants, accountId: {$ne: me}})
    allow('confirm', 'RoleGrant', {...grants, ...byAnother})
    allow('recover', 'RoleGrant', grants)
  }
  if (isOverseer) {
    allow('read', 'RoleGrant', {role: 'administrator', awaitsSecond: true})
    allow('confirm', 'RoleGrant', {role: 'administrator', ...byAnother})
  }
  if (isOverseer) allow('recover', 'RoleGrant')
  // If there is only one oversight officer, no colleague in that role can approve their password reset link. An HR
  // officer may therefore approve it.
  else if (has('hr-officer')) allow('recover', 'RoleGrant', scopeOf('hr-officer'))
  const links = {createdBy: {$ne: me}, accountId: {$ne: me}, ...(isOverseer ? {} : {confirmRole: {$in: peerRoles}})}
  allow('read', 'AccountLink', {awaitsSecond: true, ...links})
  allow('confirm', 'AccountLink', {...waiting, usedAt: null, endedAt: null, ...links})
}
