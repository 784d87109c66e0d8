// The record types of the accounts service. A user who may read an account or role grant may also read its audit
// events.
import {canSome, type RecordKind} from '#core'
import {accountNames, visibleAccountIds} from './account/account.store.ts'
import {loadGranteeNames, visibleGrantIds} from './role-grant/role-grant.store.ts'

const account: RecordKind = {
  label: 'identity.account.one',
  readable: (db, ability) => (canSome(ability, 'read', 'Account') ? visibleAccountIds(db, ability) : null),
  href: (id) => `/accounts/${id}`,
  names: accountNames,
}

export const accountRecordKinds: Record<string, RecordKind> = {
  Account: {...account, table: 'account'},
  /** Sign-in events, which use the account's id as their subject id. */
  SignIn: {...account, label: 'identity.signIn.one'},
  RoleGrant: {
    label: 'identity.grant.one',
    table: 'role_grant',
    readable: (db, ability) => (canSome(ability, 'read', 'RoleGrant') ? visibleGrantIds(db, ability) : null),
    href: (id) => `/accounts/grants/${id}`,
    names: loadGranteeNames,
  },
}
