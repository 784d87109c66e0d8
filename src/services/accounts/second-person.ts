// When a second person is needed, who counts as one, and what the overseers hear instead (decision 7).

import {type Ability, type Alert, can, hasRole, type Reader, type Role, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {firstOverseers, hasUncheckedRole} from '#services/alerts'
import {accountById, otherHolder} from './account.store.ts'
import {protectedRoles, roleNames} from './role-grant.ts'
import {isFirstDay} from './second-person.store.ts'
import type {RoleGrantTable, Waived} from './tables.ts'

/** Whether a second person must confirm, and why not when a powerful role takes effect without one. */
export type Second = {awaitsSecond: number; waived: Waived | null}

/** `alone`: the console does not wait for a second person. It means nothing for any other actor. */
export type Override = {alone?: boolean | undefined}

/** Whether somebody with one of the roles could confirm for this account. One who never signed in may never come. */
export const hasSecond = (tx: Tx, roles: readonly Role[], accountId: string | null): Promise<boolean> =>
  otherHolder(tx.db, roles, [accountId, tx.actor.accountId], tx.today, {used: true})

/** After the first day only the console acts alone, so that no office is locked out. */
export async function waitOrWaive(tx: Tx, hasConfirmer: boolean, {alone}: Override): Promise<Second> {
  if (!hasConfirmer && (await isFirstDay(tx.db))) return {awaitsSecond: 0, waived: 'nobody-could'}
  if (tx.actor.kind === 'console' && (alone || !hasConfirmer)) return {awaitsSecond: 0, waived: 'console'}
  return {awaitsSecond: 1, waived: null}
}

/** Names the account by its account name too, which cannot be changed. */
export async function accountAlert(tx: Tx, id: string, key: string, values: Alert['values'] = {}): Promise<Alert> {
  const account = await accountById(tx.db, id)
  return {key, values: {account: `${account?.name} (${account?.accountName})`, ...values}}
}

/** An alert that the account's owner cannot acknowledge, because he may be the one who gained. */
export const gainAlert: typeof accountAlert = async (tx, id, key, values) => ({
  ...(await accountAlert(tx, id, key, values)),
  concerns: id,
})

/** The alert for taking these roles from an account, if it needs one. @throws Refusal invalid without the order */
export async function removalAlert(tx: Tx, id: string, roles: readonly Role[], order?: string | null) {
  const lost = roles.filter((role) => protectedRoles.includes(role))
  if (lost.length === 0) return undefined
  if (!order || !/\p{N}/u.test(order)) throw invalidField('orderNumber', 'identity.removal.orderNeeded')
  return accountAlert(tx, id, 'identity.alert.removed', {roles: roleNames(lost), order})
}

/** The second person must be a person: neither the console nor the system, whatever else they may do. */
export function requirePerson(tx: Tx): void {
  if (tx.actor.accountId === null) throw forbidden('identity.grant.needsPerson')
}

/** A role that waits, or one that took effect unchecked and may be a test account's. */
export const mayRefuse = async (db: Reader, ability: Ability, grant: RoleGrantTable): Promise<boolean> =>
  can(ability, 'confirm', 'RoleGrant', grant) ||
  (can(ability, 'refuse', 'RoleGrant', grant) && (await hasUncheckedRole(db, grant.accountId)))

/**
 * An account whose own role nobody has checked may be the administrator's. It confirms only while the office depends
 * on it: as the only head of HR or chief auditor, or before either has come.
 * @returns the alert that such a confirmation leaves @throws Refusal conflict
 */
export async function checkConfirmer(tx: Tx, accountId: string, what: string): Promise<Alert | undefined> {
  if (!(await hasUncheckedRole(tx.db, tx.actor.accountId))) return undefined
  const own = firstOverseers.filter((role) => hasRole(tx.actor, role))
  if (await hasSecond(tx, own.length > 0 ? own : firstOverseers, null)) throw conflict('identity.grant.unchecked')
  return accountAlert(tx, accountId, 'identity.alert.confirmed', {what: {key: what}})
}
