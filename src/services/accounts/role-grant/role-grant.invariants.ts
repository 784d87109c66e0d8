import {defineInvariant} from '#core'
import type {RoleGrantTable} from '../tables.ts'
import {listUnrevokedGrantsOfHolders} from './role-grant.store.ts'
import {grantPeriodsOverlap, isSingleRecordRole} from './role-grant.ts'

type GrantState = Pick<RoleGrantTable, 'role' | 'fromDay' | 'toDay'> & {
  /** The account's other unrevoked grants of the same role and scope. */
  others: Pick<RoleGrantTable, 'id' | 'fromDay' | 'toDay'>[]
}

/** An account holds a role over a scope only once on any date, so that revoking one grant ends the access. */
export const grantHeldOnce = defineInvariant({
  name: 'identity.role-grant',
  record: 'RoleGrant',
  table: 'roleGrant',
  correctedBy: 'revoke',
  href: (id) => `/accounts/grants/${id}`,
  async load(db, ids) {
    const grants = await listUnrevokedGrantsOfHolders(db, ids)
    const alike = Map.groupBy(grants, (each) => [each.accountId, each.role, each.scopeKind, each.scopeId].join())
    return [...alike.values()].flatMap((group) =>
      group.filter(({id}) => ids.includes(id)).map((grant) => ({...grant, others: group.filter((it) => it !== grant)})),
    )
  },
  check: (grant: GrantState) =>
    grant.others
      .filter((other) => grantPeriodsOverlap(other, grant))
      .map(({id}) => ({
        key: id,
        // The forms that give a role over a single record do not choose the role.
        field: isSingleRecordRole(grant.role) ? [] : 'role',
        message: {key: 'identity.grant.hasAlready'},
        isDuplicate: true,
      })),
})
