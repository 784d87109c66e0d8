import type {DefineAbilities, Role} from '#core'
import {firstOverseers, overseers} from '#services/alerts'
import {isOfOneRecord, orderKeepers, powerfulRoles, signersOffice} from './role-grant.ts'

declare module '#core' {
  interface Permissions {
    Account: 'read' | 'settle' | 'create' | 'change' | 'tie' | 'close' | 'reopen' | 'link'
    /** `recover`: to confirm a password link or a factor reset for the role's holder. See `peer-scope.store.ts`. */
    RoleGrant: 'read' | 'grant' | 'revoke' | 'replace' | 'confirm' | 'refuse' | 'record' | 'follow' | 'recover'
    AccountLink: 'read' | 'confirm'
    Invitation: 'make'
  }
}

const heads = ['unit-head', 'head-of-office'] as const

/**
 * The administrator manages accounts, grants and settings, and no department's records. Nobody grants a role to
 * himself, or ties his own account to an official, because that would show him the official's record. What needs a
 * second person is confirmed neither by whoever granted it nor by whoever receives it. An overseer confirms every role. A
 * peer, who holds the same role, confirms it only for the units that the peer's own grants of that role include.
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
  if (has(...orderKeepers)) allow('make', 'Invitation', {unitId: {$in: units(...orderKeepers)}, isPlain: true})
  // a head sees which duties in his office nobody has taken over
  if (has(...heads)) allow('replace', 'RoleGrant', {scopeId: {$in: units(...heads)}})
  if (!me) return
  forbid(['tie', 'close', 'link'], 'Account', {id: me})
  forbid('grant', 'RoleGrant', {accountId: me})
  const waiting = {awaitsSecond: true, confirmedAt: null}
  const byAnother = {...waiting, revokedAt: null, grantedBy: {$ne: me}, accountId: {$ne: me}}
  if (has(...orderKeepers) && !actor.token) allow('record', 'RoleGrant', byAnother)
  if (has(...orderKeepers, ...signersOffice)) allow(['read', 'follow'], 'RoleGrant', {awaitsSecond: true})
  if (has(...firstOverseers))
    allow('refuse', 'RoleGrant', {
      waived: {$in: ['nobody-could', 'console']},
      revokedAt: null,
      role: {$nin: [...firstOverseers]},
    })
  const isOverseer = has(...overseers)
  const peerRoles = powerfulRoles.filter((role) => has(role) && !isOfOneRecord(role))
  if (!isOverseer && peerRoles.length === 0) return
  const scopeOf = (role: Role) =>
    actor.grants.some((grant) => grant.role === role && grant.scopeKind === 'everywhere')
      ? {}
      : {scopeId: {$in: units(role)}}
  const confirmable = isOverseer ? [{role: {$in: powerfulRoles}}] : peerRoles.map((role) => ({role, ...scopeOf(role)}))
  for (const grants of confirmable) {
    allow('read', 'RoleGrant', {...grants, accountId: {$ne: me}})
    allow('confirm', 'RoleGrant', {...grants, ...byAnother})
    allow('recover', 'RoleGrant', grants)
  }
  if (isOverseer) allow('recover', 'RoleGrant')
  // An HR officer also confirms the link of the only overseer, whose role the officer does not hold.
  else if (has('hr-officer')) allow('recover', 'RoleGrant', scopeOf('hr-officer'))
  const links = {createdBy: {$ne: me}, accountId: {$ne: me}, ...(isOverseer ? {} : {confirmRole: {$in: peerRoles}})}
  allow('read', 'AccountLink', {awaitsSecond: true, ...links})
  allow('confirm', 'AccountLink', {...waiting, usedAt: null, endedAt: null, ...links})
}
