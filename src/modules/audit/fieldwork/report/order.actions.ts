// Applies the governor's orders to findings. A finding has a single due date (`dueOn`), which an order sets through a
// follow-up step.
import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {decisionsOf} from '#services/approvals'
import type {Day} from '#thai'
import {findings, findingsOf} from '../../follow-up/finding/finding.store.ts'
import {saveFollowUp} from '../../follow-up/finding/follow-up/follow-up.actions.ts'
import {standingSteps} from '../../follow-up/finding/follow-up/follow-up.store.ts'
import {isFollowedUp, isOrderStep} from '../../follow-up/finding/follow-up/follow-up.ts'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import {engagementFor} from '../engagement/engagement.actions.ts'
import {effectOf, orderedDay} from './order.ts'
import type {WrittenDay} from './report.fields.ts'
import {orders, ordersOf, reportsOf} from './report.store.ts'
import {isAbout, isDecided} from './report.ts'

/**
 * Applies the orders of the report decided on `onDay` to the engagement's open findings, or only to the findings in
 * `only`.
 */
export async function applyOrders(tx: Tx, engagementId: string, onDay: Day, only?: FindingTable[]): Promise<void> {
  const report = (await reportsOf(tx.db, engagementId)).find(isDecided)
  const signedOrders = report?.state === 'ordered' ? await ordersOf(tx.db, report.id) : []
  for (const {id} of only ?? (await findingsOf(tx.db, engagementId))) {
    const finding = await findings.locked(tx, id, null)
    const effect = await effectOf(tx.db, finding, signedOrders, onDay)
    if (!effect) continue
    const {own, newDueOn, dueOn, extendedTo: day} = effect
    const words = own.length > 0 ? [...own.map(({what}) => what), report?.governorWords ?? ''].join('\n').trim() : ''
    const kind = own.length > 0 ? 'ordered' : 'order-lifted'
    const more = day && kind === 'ordered' ? {alert: {key: 'followUp.alert.orderExtended', values: {day}}} : {}
    await saveFollowUp(tx, finding, kind, {onDay, words, newDueOn}, dueOn ? {dueOn} : {}, more)
  }
}

/**
 * Undoes the effect of a wrongly recorded decision on the findings. Ids increase with time, so the decision's follow-up
 * steps have ids above `decisionId`.
 */
export async function withdrawOrders(tx: Tx, rows: FindingTable[], decisionId: string): Promise<void> {
  for (const {id} of rows) {
    const finding = await findings.locked(tx, id, null)
    const steps = await standingSteps(tx.db, id)
    const step = steps.findLast((each) => isOrderStep(each) && each.id > decisionId)
    if (!step) continue
    const changes = step.wasDueOn && finding.dueOn === step.newDueOn ? {dueOn: step.wasDueOn} : {}
    await saveFollowUp(tx, finding, 'step-withdrawn', {onDay: tx.today, words: '', withdrawsId: step.id}, changes)
  }
}

/**
 * Records the due date that the governor wrote for an order, effective from the date of signature. Null restores the
 * proposed due date.
 */
export async function recordWrittenDay(tx: Tx, id: string, orderId: string, {writtenDay, reason}: WrittenDay) {
  const {unitId} = await engagementFor(tx, id, 'propose', null)
  const [report] = await reportsOf(tx.db, id)
  const decision = (await decisionsOf(tx.db, 'Engagement', id)).find((each) => each.id === report?.decisionId)
  if (report?.state !== 'ordered' || !decision?.closedOn) throw conflict('report.problem.notOrdered')
  const order = await orders.locked(tx, orderId, null, {reportId: report.id})
  if (writtenDay && writtenDay < decision.closedOn)
    throw invalidField('writtenDay', 'report.problem.beforeSigned', {day: decision.closedOn})
  if (writtenDay === order.writtenDay) return
  const day = writtenDay ?? order.byWhen
  const isLater = !day || [order.byWhen, orderedDay(order)].some((before) => day > (before ?? ''))
  const event = {subjectId: id, unitId, reason, ...(isLater && {alert: {key: 'report.writtenDay.alert'}})}
  await orders.change(tx, order, {writtenDay}, 'order-day-recorded', event)
  const open = (await findingsOf(tx.db, id)).filter((finding) => isFollowedUp(finding) && isAbout(order, finding))
  await withdrawOrders(tx, open, decision.id)
  await applyOrders(tx, id, decision.closedOn, open)
}
