// What a keeper does alone, and could hide a docket or an accused, is put before a second person.
import type {Alert, Tx} from '#core'
import {conflict} from '#lib'
import {isBarred, type Watcher} from './concern.ts'
import {dockets} from './docket.store.ts'
import {secondReader} from './docket.ts'
import type {Dossier} from './dossier.ts'
import {hasOpenAlert, watchersOn, watchingAccounts} from './guard.store.ts'
import {lockDocket} from './lock.ts'

export const raiseAlert = async (tx: Tx, {docket}: Pick<Dossier, 'docket'>, alert: Alert) =>
  dockets.tell(tx, docket, 'alerted', {alert})

/** For a step that ends an accused's part without a signature. */
export const alertEnding = (tx: Tx, dossier: Dossier, {kind}: {kind: string}) =>
  raiseAlert(tx, dossier, {key: 'dockets.alert.ended', values: {step: {key: `docket.step.${kind}`}}})

/** Beside its keeper, they see the alerts of a docket. */
const isReviewer = ({roles}: Watcher) => roles.includes(secondReader) || roles.includes('governor')

/** @throws Refusal conflict: the docket's bars would hide an alert from everybody but the actor */
export async function requireReviewer(tx: Tx, dossier: Dossier, problem: string): Promise<void> {
  const others = (await watchingAccounts(tx.db, tx.today)).filter(({accountId}) => accountId !== tx.actor.accountId)
  const free = others.filter((one) => !isBarred(dossier, one))
  if (free.length < others.length && !free.some(isReviewer)) throw conflict(problem)
}

/**
 * Call it after a change by staff that may have barred the holder of an office. A bar hides the docket's alerts too, so
 * the last reviewer is not barred by hand, nor while there is something to review. @throws Refusal conflict
 */
export async function alertNewBars(tx: Tx, before: Dossier, {byHand = false} = {}): Promise<void> {
  const after = await lockDocket(tx, before.docket.id)
  if (tx.actor.kind !== 'account' || after.bars.length === before.bars.length) return
  const barred = (await watchersOn(tx.db, tx.today)).filter(
    (one) => one.accountId !== tx.actor.accountId && isBarred(after, one) && !isBarred(before, one),
  )
  const isAtStake = byHand || after.docket.state === 'withdrawn' || (await hasOpenAlert(tx.db, after.docket.id))
  if (isAtStake && barred.some(isReviewer)) await requireReviewer(tx, after, 'dockets.problem.lastReviewer')
  for (const {name, accountId} of barred)
    await raiseAlert(tx, after, {key: 'dockets.alert.barred', values: {name}, concerns: accountId})
}
