import type {Ability, Deps} from '#core'
import {accountById} from '../account/account.store.ts'
import {listPasswordLinksToConfirm} from '../link/account-link.store.ts'
import {loadRolesEverGranted} from '../role-grant/role-grant.store.ts'

/**
 * Lists the waiting links of accounts that have no password and no role beyond a committee seat. They can be confirmed
 * together, and all other links only one by one.
 */
export async function listWaitingInvitations({db, clock}: Pick<Deps, 'db' | 'clock'>, ability: Ability) {
  const waiting = []
  for (const link of await listPasswordLinksToConfirm(db, ability, clock)) {
    const account = await accountById(db, link.accountId)
    const grants = (await loadRolesEverGranted(db, [link.accountId])).get(link.accountId) ?? []
    if (account && !account.hasPassword && grants.every((role) => role === 'committee-member'))
      waiting.push({...link, account})
  }
  return waiting
}
