// The steps after the orders are issued: publishing the percentages, sending each official a letter, and sending the
// paying office its list (SR-10).

import type {Deps, Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import type {Day} from '#thai'
import {listIssuedSalaryLetters, listSalaryLineVersionsInRound, updateSalaryLines} from '../line/line.store.ts'
import {assertDateUpToToday} from '../round/round.actions.ts'
import {ordersOfRound, salaryRoundEntity} from '../round/round.store.ts'
import {salaryRoundDates} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {listOrdersOnPayrollList, listOrderUpdatesForPayroll, parseSentOrderIds} from './payer-updates.ts'
import {increaseRatesAnnouncementTemplate} from './publication.paper.ts'

/**
 * Asserts that a round has an issued order.
 * @returns the date of its first order.
 * @throws Refusal conflict
 */
export function assertRoundHasIssuedOrder({orderedOn}: SalaryRoundTable): Day {
  if (orderedOn === null) throw conflict('salaryRound.problem.notOrdered')
  return orderedOn
}

async function lockOrderedRound(tx: Tx, id: string, field: string, day: Day) {
  const round = await salaryRoundEntity.lockForUpdate(tx, id, 'edit', null)
  assertDateUpToToday(tx, field, day, assertRoundHasIssuedOrder(round))
  return round
}

export async function publishIncreaseRates(
  tx: Tx,
  deps: Deps,
  id: string,
  publishedOn: Day,
  original: SignedOriginalScanInput = {},
): Promise<void> {
  const round = await lockOrderedRound(tx, id, 'publishedOn', publishedOn)
  await salaryRoundEntity.change(tx, round, {publishedOn}, 'published')
  const record = {subject: 'SalaryRound', subjectId: id, unitId: round.unitId}
  await archiveSignedDocument(
    tx,
    deps,
    increaseRatesAnnouncementTemplate,
    {subjectId: id, record, on: publishedOn},
    original,
  )
}

/**
 * Records the sending date on a round's unsent salary letters. If all letters are already marked as sent, corrects the
 * date of the most recently sent ones instead. If `ordersOf` is set, only letters for orders issued on that date are
 * affected.
 */
export async function recordSalaryLettersSent(
  tx: Tx,
  id: string,
  letterSentOn: Day,
  ordersOf: Day | null = null,
): Promise<void> {
  const round = await lockOrderedRound(tx, id, 'letterSentOn', letterSentOn)
  const orderDates = new Map((await listIssuedSalaryLetters(tx.db, id)).map((letter) => [letter.id, letter.orderedOn]))
  const all = await listSalaryLineVersionsInRound(tx.db, id)
  const ordered = all.filter((line) => (ordersOf ? orderDates.get(line.id) === ordersOf : line.state === 'ordered'))
  if (ordersOf && ordered.length === 0) throw invalidField('ordersOf', 'form.choiceUnknown')
  if (ordersOf) assertDateUpToToday(tx, 'letterSentOn', letterSentOn, ordersOf)
  const days = ordered.map((line) => line.letterSentOn)
  const which = days.includes(null) ? null : days.sort().at(-1)
  const batch = ordered.filter((line) => line.letterSentOn === which)
  // Mark as sent only the letters whose salary order was issued by `letterSentOn`. Letters about a later order cannot
  // have been sent on that date.
  const earlier = batch.filter((line) => (orderDates.get(line.id) ?? '') <= letterSentOn)
  const those = earlier.length > 0 ? earlier : batch
  await updateSalaryLines(
    tx.db,
    those.map((line) => [line, {letterSentOn}]),
  )
  salaryRoundEntity.tell(tx, round, 'letters-sent', {after: {letterSentOn, count: those.length}})
}

/**
 * Asserts that a salary round has orders to report to the office that pays salaries. An order must be issued, or have
 * been sent there earlier, even if it was cancelled since. Returns the earliest date on which the list of orders may be
 * sent.
 * @throws Refusal conflict
 */
export const assertHasOrdersForPayingOffice = (round: SalaryRoundTable): Day =>
  parseSentOrderIds(round).length > 0 ? salaryRoundDates(round).to : assertRoundHasIssuedOrder(round)

/**
 * Records the date on which the list was sent to the paying office. The step stays open if there are orders that the
 * list did not cover.
 */
export async function recordListSentToPayingOffice(tx: Tx, id: string, sentToPayerOn: Day): Promise<void> {
  const round = await salaryRoundEntity.lockForUpdate(tx, id, 'edit', null)
  assertDateUpToToday(tx, 'sentToPayerOn', sentToPayerOn, assertHasOrdersForPayingOffice(round))
  const news = await listOrderUpdatesForPayroll(tx.db, await ordersOfRound(tx.db, id))
  const sent = await listOrdersOnPayrollList(tx.db, round, news, sentToPayerOn)
  await salaryRoundEntity.change(tx, round, {sentToPayerOn})
  if (sent.length === news.length) return
  const sentOrders = JSON.stringify([...new Set([...parseSentOrderIds(round), ...sent])])
  await salaryRoundEntity.change(
    tx,
    await salaryRoundEntity.locked(tx, id, null),
    {sentToPayerOn: null, sentOrders},
    'followed',
  )
}
