// Removes all second factors from an account whose owner has lost them. A reset is confirmed under the same rules as a
// password setup link (decision 7).

import {type Deps, type Tx, translator} from '#core'
import {conflict, forbidden, newId, orNotFound} from '#lib'
import {buildAbsoluteMailUrl, queueMail} from '#services/mail'
import {accountById, findVisibleAccount} from '../account/account.store.ts'
import {buildAccountAccessAlert, getAccountRecoveryApprovalRequirement} from '../link/account-link.actions.ts'
import {passwordLinkExpiry, passwordLinkState} from '../link/account-link.ts'
import {
  assertHumanActor,
  type ConfirmationOverride,
  checkSecondApproverEligibility,
} from '../second-person/second-person.ts'
import {endAccountSessions} from '../session/session.store.ts'
import {lockAccountFactors, removeFactors} from './mfa.store.ts'
import {mfaPaths} from './mfa.ts'
import {findPendingFactorReset, insertFactorReset, loadFactorReset, updatePendingFactorReset} from './reset.store.ts'
import type {FactorReset} from './tables.ts'

/**
 * Resets an account's second factors, either immediately or once a second person confirms.
 * @throws Refusal forbidden for the caller's own account; conflict if the account has no factor or a reset is already
 * pending
 */
export async function resetSecondFactors(
  deps: Deps,
  tx: Tx,
  accountId: string,
  reason: string,
  override: ConfirmationOverride = {},
) {
  const account = orNotFound(await findVisibleAccount(tx.db, tx.ability, accountId))
  if (accountId === tx.actor.accountId) throw forbidden('factor.problem.notSelf')
  tx.require('link', 'Account', account)
  if (account.closedAt !== null) throw conflict('identity.account.closedAlready')
  if ((await lockAccountFactors(tx.db, accountId)).length === 0) throw conflict('factor.problem.none')
  const second = await getAccountRecoveryApprovalRequirement(tx, accountId, override)
  const earlier = await findPendingFactorReset(tx.db, accountId, tx.now)
  if (earlier && second.waived !== 'console') throw conflict('factor.problem.waitsAlready')
  if (earlier) await updatePendingFactorReset(tx.db, earlier.id, {endedAt: tx.now})
  const waits = second.awaitsSecond === 1
  const reset: FactorReset = {
    ...{id: newId(), accountId, reason, createdBy: tx.actor.accountId, createdAt: tx.now, ...second},
    ...{expiresAt: passwordLinkExpiry(tx.now), usedAt: waits ? null : tx.now},
    ...{confirmedBy: null, confirmedAt: null, endedAt: null, seenAt: null, version: 1},
  }
  await insertFactorReset(tx.db, reset)
  if (waits) tx.record({type: 'identity.factor.reset-asked', subject: 'Account', subjectId: accountId, reason})
  await (waits ? warnOwner(deps, tx, accountId, 'waits') : applyReset(deps, tx, reset))
  return {waits}
}

async function applyReset(deps: Deps, tx: Tx, {accountId, reason, waived, awaitsSecond}: FactorReset): Promise<void> {
  const alert = awaitsSecond
    ? await checkSecondApproverEligibility(tx, accountId, 'identity.alert.factorReset')
    : await buildAccountAccessAlert(tx, accountId, 'identity.alert.factor')
  await lockAccountFactors(tx.db, accountId)
  await removeFactors(tx.db, accountId)
  await endAccountSessions(tx.db, accountId)
  tx.record({type: 'identity.factor.reset', subject: 'Account', subjectId: accountId, after: {waived}, reason, alert})
  await warnOwner(deps, tx, accountId, 'done')
}

async function warnOwner(deps: Deps, tx: Tx, accountId: string, state: 'waits' | 'done'): Promise<void> {
  const t = translator((await accountById(tx.db, accountId))?.lang ?? 'th')
  const subject = t(`factor.reset.${state}`, {at: tx.now})
  const text = [subject, t('factor.reset.advice'), buildAbsoluteMailUrl(deps, mfaPaths.own)].join('\n\n')
  await queueMail(tx, deps, {to: {accountId}, subject, text})
}

async function decideReset(tx: Tx, id: string, changes: Partial<FactorReset>): Promise<FactorReset> {
  assertHumanActor(tx)
  const reset = await loadFactorReset(tx.db, tx.ability, id, tx.today)
  if (passwordLinkState(reset, tx.now) !== 'waiting') throw conflict('factor.problem.notWaiting')
  tx.require('confirm', 'AccountLink', reset)
  if (!(await updatePendingFactorReset(tx.db, id, changes))) throw conflict('factor.problem.notWaiting')
  return reset
}

/** Confirms a pending second-factor reset as the second person, and applies the reset. */
export async function confirmFactorReset(deps: Deps, tx: Tx, id: string): Promise<void> {
  const {actor, now} = tx
  await applyReset(deps, tx, await decideReset(tx, id, {confirmedBy: actor.accountId, confirmedAt: now, usedAt: now}))
}

export async function rejectFactorReset(tx: Tx, id: string, reason: string): Promise<void> {
  const {accountId} = await decideReset(tx, id, {endedAt: tx.now})
  tx.record({type: 'identity.factor.reset-refused', subject: 'Account', subjectId: accountId, reason})
}
