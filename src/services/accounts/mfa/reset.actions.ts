// Takes all factors from an account whose owner has lost them: by the rules of a one-time link (decision 7).

import {type Deps, translator, type Work} from '#core'
import {conflict, forbidden, newId, notFound} from '#lib'
import {mailLink, queueMail} from '#services/mail'
import {accountById, visibleAccount} from '../account.store.ts'
import {secondPerson} from '../account-link.actions.ts'
import {linkEnd, linkState} from '../account-link.ts'
import {requirePerson} from '../role-grant.actions.ts'
import {endSessions} from '../session.store.ts'
import {heldFactorsOf, removeFactors} from './factor.store.ts'
import {addresses} from './factor.ts'
import {insertReset, settleReset, visibleReset, waitingResetOf} from './reset.store.ts'
import type {Reset} from './tables.ts'

/** @throws Refusal forbidden for one's own account; conflict when it has no factor, or a reset waits already */
export async function resetFactor(deps: Deps, work: Work, accountId: string, reason: string) {
  const account = await visibleAccount(work.db, work.ability, accountId)
  if (!account) throw notFound()
  if (accountId === work.actor.accountId) throw forbidden('factor.problem.notSelf')
  work.require('link', 'Account', account)
  if (account.closedAt !== null) throw conflict('identity.account.closedAlready')
  if ((await heldFactorsOf(work.db, accountId)).length === 0) throw conflict('factor.problem.none')
  if (await waitingResetOf(work.db, accountId, work.now)) throw conflict('factor.problem.waitsAlready')
  const second = await secondPerson(work, accountId)
  const waits = second.awaitsSecond === 1
  const reset: Reset = {
    ...{id: newId(), accountId, reason, createdBy: work.actor.accountId, createdAt: work.now, ...second},
    ...{expiresAt: linkEnd(work.now), usedAt: waits ? null : work.now},
    ...{confirmedBy: null, confirmedAt: null, endedAt: null, seenAt: null, version: 1},
  }
  await insertReset(work.db, reset)
  if (waits) work.record({type: 'identity.factor.reset-asked', subject: 'Account', subjectId: accountId, reason})
  await (waits ? warnOwner(deps, work, accountId, 'waits') : takeEffect(deps, work, reset))
  return {waits}
}

async function takeEffect(deps: Deps, work: Work, {accountId, reason, waived}: Reset): Promise<void> {
  await heldFactorsOf(work.db, accountId)
  await removeFactors(work.db, accountId)
  await endSessions(work.db, accountId)
  work.record({type: 'identity.factor.reset', subject: 'Account', subjectId: accountId, after: {waived}, reason})
  await warnOwner(deps, work, accountId, 'done')
}

async function warnOwner(deps: Deps, work: Work, accountId: string, state: 'waits' | 'done'): Promise<void> {
  const t = translator((await accountById(work.db, accountId))?.lang ?? 'th')
  const subject = t(`factor.reset.${state}`, {at: work.now})
  const text = [subject, t('factor.reset.advice'), mailLink(deps, addresses.own)].join('\n\n')
  await queueMail(work, deps, {to: {accountId}, subject, text})
}

async function settle(work: Work, id: string, changes: Partial<Reset>): Promise<Reset> {
  requirePerson(work)
  const reset = await visibleReset(work.db, work.ability, id)
  if (!reset) throw notFound()
  if (linkState(reset, work.now) !== 'waiting') throw conflict('factor.problem.notWaiting')
  work.require('confirm', 'AccountLink', reset)
  if (!(await settleReset(work.db, id, changes))) throw conflict('factor.problem.notWaiting')
  return reset
}

/** The second person agrees, and the reset takes effect. */
export async function confirmReset(deps: Deps, work: Work, id: string): Promise<void> {
  const {actor, now} = work
  await takeEffect(deps, work, await settle(work, id, {confirmedBy: actor.accountId, confirmedAt: now, usedAt: now}))
}

export async function refuseReset(work: Work, id: string, reason: string): Promise<void> {
  const {accountId} = await settle(work, id, {endedAt: work.now})
  work.record({type: 'identity.factor.reset-refused', subject: 'Account', subjectId: accountId, reason})
}
