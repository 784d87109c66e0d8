// A draft report's summary and orders follow its findings until somebody edits them or the report is submitted.

import {hasChangedFields, type Reader, type Tx} from '#core'
import {defineProposedTexts} from '#services/proposed-texts'
import {type Day, formatDay} from '#thai'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {listEffectiveFollowUps} from '../../follow-up/finding/follow-up/follow-up.store.ts'
import {isGovernorOrderEntry} from '../../follow-up/finding/follow-up/follow-up.ts'
import type {EngagementReportTable, ProposedAgencyOrderTable} from '../../tables.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {isConsulting} from '../engagement/engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {listReportOrders, ordersOnAuditReports, type ReportOrderRow} from './report.store.ts'
import {draftOrderFromFinding, engagementReportPath, numberOrders, proposeReportSummary} from './report.ts'

export const reportTexts = defineProposedTexts({
  name: 'audit.report',
  table: 'engagementReport',
  record: 'Engagement',
  editedBy: 'work',
  isOpen: ({state}) => state === 'draft',
  async compose(_: unknown, db: Reader, {engagementId}: EngagementReportTable): Promise<{summary?: string}> {
    const engagement = await engagementById(db, engagementId)
    if (!engagement || isConsulting(engagement)) return {}
    return {summary: proposeReportSummary(await listEngagementFindings(db, engagementId))}
  },
  label: () => 'report.summary',
  formPath: ({engagementId}) => `${engagementReportPath(engagementId)}/edit`,
  isRestoredWhenEmptied: true,
})

/** The first edition of a report before it is saved. */
export const buildUnsavedReport = ({id, unitId}: Pick<EngagementTable, 'id' | 'unitId'>) =>
  ({id: '', engagementId: id, unitId, edition: 1, summary: '', state: 'draft'}) as EngagementReportTable

/** An order of a draft report. No due date is proposed that is before `today`. */
export type DraftOrder = ProposedAgencyOrderTable & {engagementId: string; today: Day}

/**
 * The text and due date of an order that names findings. If all of them are withdrawn, no text is proposed. An amended
 * report keeps a date that the governor has ordered, because follow-up may have extended it since.
 */
export const orderTexts = defineProposedTexts({
  name: 'audit.report-order',
  table: 'reportOrder',
  record: 'Engagement',
  editedBy: 'work',
  isOpen: () => true,
  async compose(_: unknown, db: Reader, order: DraftOrder): Promise<{what?: string | null; byWhen?: Day | null}> {
    const {engagementId, findingIds, today} = order
    if (findingIds === null || findingIds === '[]') return {}
    const named = (await listEngagementFindings(db, engagementId)).filter(({id}) => findingIds.includes(id))
    if (named.length === 0) return {what: null}
    const responses = await listConfirmedResponses(db, engagementId)
    const drafts = named.map((finding) =>
      draftOrderFromFinding(finding, responses.findLast(({findingId}) => findingId === finding.id) ?? null, today),
    )
    const what = drafts.map((draft) => draft.what).join('\n')
    for (const {id} of named) if ((await listEffectiveFollowUps(db, id)).some(isGovernorOrderEntry)) return {what}
    return {
      what,
      byWhen:
        drafts
          .flatMap(({byWhen}) => byWhen ?? [])
          .sort()
          .at(-1) ?? null,
    }
  },
  label: (part) => `report.order.${part}`,
  notesWithoutProposal: {what: 'report.order.findingWithdrawn'},
  formPath: ({id, engagementId}: DraftOrder) => `${engagementReportPath(engagementId)}/orders/${id}/edit`,
  format: (part, value, lang) => (part === 'byWhen' ? formatDay(value, lang, 'long') : value),
})

/** Lists a draft report's orders as they are stored, for the methods of `orderTexts`. */
export const listDraftOrders = async (db: Reader, {id, engagementId}: EngagementReportTable, today: Day) =>
  (await listReportOrders(db, id)).map((order) => ({...order, engagementId, today}))

/** Returns a draft order as it is shown. Its text is empty if it only followed findings that are now withdrawn. */
export async function resolveOrder<Order extends DraftOrder>(db: Reader, order: Order): Promise<Order> {
  const {what = order.what, byWhen = order.byWhen} = await orderTexts.resolve(null, db, order)
  return {...order, what: what ?? '', byWhen}
}

/** Returns a report with its summary and orders as they are shown and printed. */
export async function resolveReport(
  db: Reader,
  report: EngagementReportTable,
  today: Day,
): Promise<EngagementReportTable & {orders: ReportOrderRow[]}> {
  if (report.state !== 'draft') return {...report, orders: await listReportOrders(db, report.id)}
  const {summary} = await reportTexts.resolve(null, db, report)
  const orders = await Array.fromAsync(await listDraftOrders(db, report, today), (order) => resolveOrder(db, order))
  return {...report, summary: summary ?? report.summary, orders: numberOrders(orders.filter(({what}) => what !== ''))}
}

/**
 * Stores the texts of a draft report's orders as it is submitted, and removes the orders that have no text any more.
 * The caller writes the returned summary with the report's new state.
 * @throws Refusal conflict: the findings of an edited text have changed
 */
export async function freezeReportTexts(tx: Tx, report: EngagementReportTable): Promise<string> {
  const {summary} = await reportTexts.freeze(tx, null, report)
  for (const order of await listDraftOrders(tx.db, report, tx.today)) {
    const {what = order.what, byWhen = order.byWhen} = await orderTexts.freeze(tx, null, order)
    const row = await ordersOnAuditReports.locked(tx, order.id, null)
    const event = {subjectId: report.engagementId, unitId: report.unitId}
    if (!what) await ordersOnAuditReports.remove(tx, row, 'order-removed', event)
    else if (hasChangedFields(row, {what, byWhen}))
      await ordersOnAuditReports.change(tx, row, {what, byWhen}, 'order-changed', event)
  }
  return summary ?? report.summary
}
