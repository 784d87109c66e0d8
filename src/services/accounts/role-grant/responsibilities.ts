import {can, type Reader, rowById, type Translate} from '#core'
import {pluckIds} from '#lib'
import type {Responsibility, ResponsibilityKind} from '#services/handover'
import {unitNames} from '../official/person.store.ts'
import type {RoleGrantTable} from '../tables.ts'
import {handOverGrant, simulateGrantHandover, undoGrantHandover} from './grant-handover.actions.ts'
import {hasSameRoleAndScope} from './role-grant.actions.ts'
import {grantsOfAccount} from './role-grant.store.ts'
import {getGrantEndDate, grantState, isSingleRecordRole} from './role-grant.ts'
import {listVacantRoles} from './vacant-roles.ts'

async function toResponsibilities(
  db: Reader,
  grants: readonly RoleGrantTable[],
  t: Translate,
): Promise<Responsibility[]> {
  const units = await unitNames(
    db,
    grants.map(({scopeId}) => scopeId),
  )
  return grants.map((grant) => ({
    id: grant.id,
    label: [t(`role.${grant.role}`), units.get(grant.scopeId ?? '')].filter(Boolean).join(' · '),
    href: `/accounts/grants/${grant.id}`,
    mayRead: (ability) => can(ability, 'read', 'RoleGrant', grant),
    mayPass: (ability) => can(ability, 'revoke', 'RoleGrant', grant),
  }))
}

const role: ResponsibilityKind = {
  label: 'identity.grant.many',
  columns: ['role_grant.account_id'],
  dated: true,
  mayLapse: true,
  async of(db, {accountId}, day, t, {clock}) {
    if (accountId === null) return []
    // A role that starts on or after the handover date is skipped, because it was granted for the official's next
    // position.
    const all = (await grantsOfAccount(db, {accountId})).filter(
      ({role, fromDay, toDay}) => !isSingleRecordRole(role) && fromDay < day && (toDay ?? day) >= day,
    )
    // Include roles that are already revoked and still vacant. An official's roles are revoked automatically on
    // leaving, but must still be handed over to a successor.
    const lost = all.filter((each) => grantState(each, day) === 'revoked' && getGrantEndDate(each)! >= each.fromDay)
    const vacant = lost.length > 0 ? pluckIds(await listVacantRoles(db, clock)) : []
    const grants = all.filter((each) => each.revokedAt === null || (lost.includes(each) && vacant.includes(each.id)))
    return toResponsibilities(db, grants, t)
  },
  pass: handOverGrant,
  simulate: simulateGrantHandover,
  async isHeldBySuccessor(db, {id, to, day}) {
    const grant = await rowById(db, 'roleGrant', id)
    return (await grantsOfAccount(db, {accountId: to?.accountId ?? ''})).some(
      (other) => grant && hasSameRoleAndScope(other, grant) && grantState(other, day) === 'in-force',
    )
  },
  back: {
    of: async (db, {accountId}, t) =>
      toResponsibilities(db, await grantsOfAccount(db, {accountId: accountId ?? ''}), t),
    pass: undoGrantHandover,
  },
  async setbacks(db, from, to, day) {
    const received = await grantsOfAccount(db, {accountId: to.accountId ?? ''})
    return (await grantsOfAccount(db, {accountId: from.accountId ?? ''})).flatMap((grant) => {
      const states = received
        .filter((other) => hasSameRoleAndScope(other, grant) && (other.toDay ?? day) >= day)
        .map((other) => grantState(other, other.fromDay))
      const state = states.findLast((each) => each === 'waiting' || each === 'in-force') ?? states.at(-1)
      return state === 'waiting' || state === 'refused' || state === 'revoked' ? [{id: grant.id, setback: state}] : []
    })
  },
}

export const responsibilities = {role}
