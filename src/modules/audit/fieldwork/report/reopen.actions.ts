// Takes back the governor's decision on a report, whose signature was recorded wrongly from paper.

import type {Tx} from '#core'
import {conflict} from '#lib'
import {decisionsOf} from '#services/approvals'
import {editionsOf} from '../../follow-up/finding/edition/edition.store.ts'
import {findings, findingsOf, lockedFindingsOf} from '../../follow-up/finding/finding.store.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {isOver} from '../engagement/engagement.ts'
import {reportsSent} from './distribution.store.ts'
import {withdrawOrders} from './order.actions.ts'
import {orders, ordersOf, reports, reportsOf} from './report.store.ts'
import {isDecided} from './report.ts'

/** @throws Refusal conflict: it was sent back, or something rests on the decision */
export async function reopenReport(tx: Tx, id: string): Promise<void> {
  const engagement = await engagements.locked(tx, id, null)
  const [latest, ...earlier] = await reportsOf(tx.db, id)
  const [decision, ...decisions] = await decisionsOf(tx.db, 'Engagement', id)
  if (!latest || !isDecided(latest) || latest.decisionId !== decision?.id) throw conflict('decision.problem.tookEffect')
  if (isOver(engagement) || (await isUsedSince(tx, id, decision.closedAt ?? '')))
    throw conflict('auditPaper.problem.notLast')
  await reports.update(tx, latest, {state: 'proposed', governorWords: null, decisionId: null})
  await withdrawOrders(tx, await findingsOf(tx.db, id), decision.id)
  for (const order of (await ordersOf(tx.db, latest.id)).filter(({writtenDay}) => writtenDay))
    await orders.change(tx, order, {writtenDay: null}, 'order-changed', {subjectId: id, unitId: engagement.unitId})
  // the edition that it amended is in force again, and the engagement keeps the days of that one
  for (const report of earlier) {
    const state = decisions.find((each) => each.id === report.decisionId)?.state
    if (state !== 'noted' && state !== 'ordered') continue
    await reports.update(tx, report, {state})
    return engagements.tell(tx, engagement, 'decision-undone', {after: {edition: latest.edition}})
  }
  await engagements.change(tx, engagement, {state: 'final-report', reportDecidedOn: null}, 'decision-undone')
  for (const row of await lockedFindingsOf(tx.db, id, 'in-progress'))
    if (row.percent === null && row.lastFollowedUpOn === null)
      await findings.change(tx, row, {state: 'responded'}, 'decision-undone')
}

/** Whether the report was sent out, or one of its findings amended, since that instant. */
async function isUsedSince({db}: Tx, id: string, since: string): Promise<boolean> {
  const uses: {recordedAt: string}[] = await reportsSent(db, id)
  for (const finding of await findingsOf(db, id))
    uses.push(...(await editionsOf(db, finding.id)).filter(({state}) => state !== 'dropped'))
  return uses.some(({recordedAt}) => recordedAt >= since)
}
