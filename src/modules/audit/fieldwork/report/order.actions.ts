// Applies the orders that the governor gave on an audit report to the findings that they concern. An order changes a
// finding's due date (`dueOn`) by adding an entry to the finding's follow-up history.
import type {Tx} from '#core'
import {conflict} from '#lib'
import {listRecordDecisions} from '#services/approvals'
import type {Day} from '#thai'
import {findings, listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {saveFollowUp} from '../../follow-up/finding/follow-up/follow-up.actions.ts'
import {listEffectiveFollowUps} from '../../follow-up/finding/follow-up/follow-up.store.ts'
import {isFindingInFollowUp, isGovernorOrderEntry} from '../../follow-up/finding/follow-up/follow-up.ts'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import {lockOpenEngagement} from '../engagement/engagement.actions.ts'
import {isReportForSeveralAgencies} from './agency-letter.ts'
import {calculateOrderEffectOnFinding, effectiveOrderDueDate} from './order.ts'
import type {GovernorDueDateInput} from './report.fields.ts'
import {listEngagementReports, listReportOrders, ordersOnAuditReports} from './report.store.ts'
import {isOrderAboutFinding, isReportDecided} from './report.ts'

/**
 * Applies the governor's orders on an audit report to the engagement's open findings. `onDay` is the date of the
 * governor's decision. Pass `only` to update just those findings.
 */
export async function applyGovernorOrdersToFindings(
  tx: Tx,
  engagementId: string,
  onDay: Day,
  only?: FindingTable[],
): Promise<void> {
  const report = (await listEngagementReports(tx.db, engagementId)).find(isReportDecided)
  const signedOrders = report?.state === 'ordered' ? await listReportOrders(tx.db, report.id) : []
  const comment = (await isReportForSeveralAgencies(tx.db, engagementId)) ? null : report?.governorWords
  for (const {id} of only ?? (await listEngagementFindings(tx.db, engagementId))) {
    const finding = await findings.locked(tx, id, null)
    const effect = await calculateOrderEffectOnFinding(tx.db, finding, signedOrders, onDay)
    if (!effect) continue
    const {own, newDueOn, dueOn, extendedTo: day} = effect
    const words = own.length > 0 ? [...own.map(({what}) => what), comment ?? ''].join('\n').trim() : ''
    const kind = own.length > 0 ? 'ordered' : 'order-lifted'
    const more = day && kind === 'ordered' ? {alert: {key: 'followUp.alert.orderExtended', values: {day}}} : {}
    await saveFollowUp(tx, finding, kind, {onDay, words, newDueOn}, dueOn ? {dueOn} : {}, more)
  }
}

/**
 * Undoes the changes that a wrongly recorded decision of the governor made to findings. Ids are ordered by time, so the
 * follow-up entries that the decision created have ids greater than `decisionId`.
 */
export async function revertGovernorOrdersOnFindings(tx: Tx, rows: FindingTable[], decisionId: string): Promise<void> {
  for (const {id} of rows) {
    const finding = await findings.locked(tx, id, null)
    const steps = await listEffectiveFollowUps(tx.db, id)
    const step = steps.findLast((each) => isGovernorOrderEntry(each) && each.id > decisionId)
    if (!step) continue
    const changes = step.wasDueOn && finding.dueOn === step.newDueOn ? {dueOn: step.wasDueOn} : {}
    await saveFollowUp(tx, finding, 'step-withdrawn', {onDay: tx.today, words: '', withdrawsId: step.id}, changes)
  }
}

/**
 * Records the due date that the governor wrote for an order, effective from the date of signature. Null restores the
 * proposed due date.
 */
export async function recordGovernorDueDate(
  tx: Tx,
  id: string,
  orderId: string,
  {writtenDay, reason}: GovernorDueDateInput,
) {
  const {unitId} = await lockOpenEngagement(tx, id, 'propose', null)
  const [report] = await listEngagementReports(tx.db, id)
  const decision = (await listRecordDecisions(tx.db, 'Engagement', id)).find((each) => each.id === report?.decisionId)
  if (report?.state !== 'ordered' || !decision?.closedOn) throw conflict('report.problem.notOrdered')
  const order = await ordersOnAuditReports.locked(tx, orderId, null, {reportId: report.id})
  if (writtenDay === order.writtenDay) return
  const day = writtenDay ?? order.byWhen
  const isLater = !day || [order.byWhen, effectiveOrderDueDate(order)].some((before) => day > (before ?? ''))
  const event = {subjectId: id, unitId, reason, ...(isLater && {alert: {key: 'report.writtenDay.alert'}})}
  await ordersOnAuditReports.change(tx, order, {writtenDay}, 'order-day-recorded', event)
  const open = (await listEngagementFindings(tx.db, id)).filter(
    (finding) => isFindingInFollowUp(finding) && isOrderAboutFinding(order, finding),
  )
  await revertGovernorOrdersOnFindings(tx, open, decision.id)
  await applyGovernorOrdersToFindings(tx, id, decision.closedOn, open)
}
