// Removes all second factors from an account whose owner has lost them. A reset is confirmed under the same rules as a
// password setup link (decision 7).

import {type Deps, type Tx, translator} from '#core'
import {conflict, forbidden, newId, orNotFound} from '#lib'
import {mailLink, queueMail} from '#services/mail'
import {accountById, visibleAccount} from '../account.store.ts'
import {accessAlert, secondPerson} from '../account-link.actions.ts'
import {linkEnd, linkState} from '../account-link.ts'
import {checkConfirmer, type Override, requirePerson} from '../second-person.ts'
import {endSessions} from '../session.store.ts'
import {lockFactorsOf, removeFactors} from './mfa.store.ts'
import {paths} from './mfa.ts'
import {insertReset, loadReset, settleReset, waitingResetOf} from './reset.store.ts'
import type {Reset} from './tables.ts'

/**
 * Resets an account's second factors, either immediately or once a second person confirms.
 * @throws Refusal forbidden for the caller's own account; conflict if the account has no factor or a reset is already
 * pending
 */
export async function resetFactor(deps: Deps, tx: Tx, accountId: string, reason: string, override: Override = {}) {
  const account = orNotFound(await visibleAccount(tx.db, tx.ability, accountId))
  if (accountId === tx.actor.accountId) throw forbidden('factor.problem.notSelf')
  tx.require('link', 'Account', account)
  if (account.closedAt !== null) throw conflict('identity.account.closedAlready')
  if ((await lockFactorsOf(tx.db, accountId)).length === 0) throw conflict('factor.problem.none')
  const second = await secondPerson(tx, accountId, override)
  const earlier = await waitingResetOf(tx.db, accountId, tx.now)
  if (earlier && second.waived !== 'console') throw conflict('factor.problem.waitsAlready')
  if (earlier) await settleReset(tx.db, earlier.id, {endedAt: tx.now})
  const waits = second.awaitsSecond === 1
  const reset: Reset = {
    ...{id: newId(), accountId, reason, createdBy: tx.actor.accountId, createdAt: tx.now, ...second},
    ...{expiresAt: linkEnd(tx.now), usedAt: waits ? null : tx.now},
    ...{confirmedBy: null, confirmedAt: null, endedAt: null, seenAt: null, version: 1},
  }
  await insertReset(tx.db, reset)
  if (waits) tx.record({type: 'identity.factor.reset-asked', subject: 'Account', subjectId: accountId, reason})
  await (waits ? warnOwner(deps, tx, accountId, 'waits') : takeEffect(deps, tx, reset))
  return {waits}
}

async function takeEffect(deps: Deps, tx: Tx, {accountId, reason, waived, awaitsSecond}: Reset): Promise<void> {
  const alert = awaitsSecond
    ? await checkConfirmer(tx, accountId, 'identity.alert.factorReset')
    : await accessAlert(tx, accountId, 'identity.alert.factor')
  await lockFactorsOf(tx.db, accountId)
  await removeFactors(tx.db, accountId)
  await endSessions(tx.db, accountId)
  tx.record({type: 'identity.factor.reset', subject: 'Account', subjectId: accountId, after: {waived}, reason, alert})
  await warnOwner(deps, tx, accountId, 'done')
}

async function warnOwner(deps: Deps, tx: Tx, accountId: string, state: 'waits' | 'done'): Promise<void> {
  const t = translator((await accountById(tx.db, accountId))?.lang ?? 'th')
  const subject = t(`factor.reset.${state}`, {at: tx.now})
  const text = [subject, t('factor.reset.advice'), mailLink(deps, paths.own)].join('\n\n')
  await queueMail(tx, deps, {to: {accountId}, subject, text})
}

async function settle(tx: Tx, id: string, changes: Partial<Reset>): Promise<Reset> {
  requirePerson(tx)
  const reset = await loadReset(tx.db, tx.ability, id, tx.today)
  if (linkState(reset, tx.now) !== 'waiting') throw conflict('factor.problem.notWaiting')
  tx.require('confirm', 'AccountLink', reset)
  if (!(await settleReset(tx.db, id, changes))) throw conflict('factor.problem.notWaiting')
  return reset
}

/** Confirms a pending second-factor reset as the second person, and applies the reset. */
export async function confirmReset(deps: Deps, tx: Tx, id: string): Promise<void> {
  const {actor, now} = tx
  await takeEffect(deps, tx, await settle(tx, id, {confirmedBy: actor.accountId, confirmedAt: now, usedAt: now}))
}

export async function refuseReset(tx: Tx, id: string, reason: string): Promise<void> {
  const {accountId} = await settle(tx, id, {endedAt: tx.now})
  tx.record({type: 'identity.factor.reset-refused', subject: 'Account', subjectId: accountId, reason})
}
