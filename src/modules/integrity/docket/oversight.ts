// Alerts a second person to actions that a case manager takes alone and that could hide a docket or an accused.
import type {Alert, Tx} from '#core'
import {conflict} from '#lib'
import {type DocketOfficeHolder, isBarredFromDocket} from './concern.ts'
import {dockets} from './docket.store.ts'
import {fallbackCaseManagerRole} from './docket.ts'
import type {Dossier} from './dossier.ts'
import {hasOpenAlert, listDocketOfficeHolders, listOfficeHolderAccounts} from './guard.store.ts'
import {lockDocket} from './lock.ts'

export const raiseDocketAlert = async (tx: Tx, {docket}: Pick<Dossier, 'docket'>, alert: Alert) =>
  dockets.tell(tx, docket, 'alerted', {alert})

/** Raises an alert for a step that ends the case against an accused without anyone's signature. */
export const alertCaseEndedWithoutSignature = (tx: Tx, dossier: Dossier, {kind}: {kind: string}) =>
  raiseDocketAlert(tx, dossier, {key: 'dockets.alert.ended', values: {step: {key: `docket.step.${kind}`}}})

/**
 * Whether an office holder reviews docket alerts, as the chief auditor and the governor do in addition to the case
 * manager.
 */
const isReviewer = ({roles}: DocketOfficeHolder) =>
  roles.includes(fallbackCaseManagerRole) || roles.includes('governor')

/**
 * Checks that someone other than the acting user can still review a docket's alerts. The reviewers are the chief
 * auditor and the governor, unless they are barred from the docket.
 * @throws Refusal conflict
 */
export async function requireAlertReviewer(tx: Tx, dossier: Dossier, problem: string): Promise<void> {
  const others = (await listOfficeHolderAccounts(tx.db, tx.today)).filter(
    ({accountId}) => accountId !== tx.actor.accountId,
  )
  const free = others.filter((one) => !isBarredFromDocket(dossier, one))
  if (free.length < others.length && !free.some(isReviewer)) throw conflict(problem)
}

/**
 * Raises an alert for each senior official who has just been barred from a docket. Call it after any change by staff
 * that may add bars. A barred person cannot see the docket's alerts, so someone must be left to review them.
 * @throws Refusal conflict if the last reviewer is barred manually, or while something still awaits review
 */
export async function raiseAlertsForNewAccessBars(tx: Tx, before: Dossier, {byHand = false} = {}): Promise<void> {
  const after = await lockDocket(tx, before.docket.id)
  if (tx.actor.kind !== 'account' || after.bars.length === before.bars.length) return
  const barred = (await listDocketOfficeHolders(tx.db, tx.today)).filter(
    (one) => one.accountId !== tx.actor.accountId && isBarredFromDocket(after, one) && !isBarredFromDocket(before, one),
  )
  const isAtStake = byHand || after.docket.state === 'withdrawn' || (await hasOpenAlert(tx.db, after.docket.id))
  if (isAtStake && barred.some(isReviewer)) await requireAlertReviewer(tx, after, 'dockets.problem.lastReviewer')
  for (const {name, accountId} of barred)
    await raiseDocketAlert(tx, after, {key: 'dockets.alert.barred', values: {name}, concerns: accountId})
}
