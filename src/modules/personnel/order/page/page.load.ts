// Loads everything that an order's page shows.
import {type Caller, type Deps, type Reader, type Translate, translator} from '#core'
import {readJson} from '#lib'
import {
  buildApprovalScanNotes,
  differencesNotice,
  findLastSignerComment,
  findVisibleDecision,
} from '#services/approvals'
import {listFileViewsForUser} from '#services/files'
import {loadTimeline} from '#services/history'
import {formatSignerNote, loadSignerNotes} from '#services/signatures'
import type {Lang} from '#thai'
import {callout, loadRecordPanels} from '#web'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {getAnnexColumnsForAction} from '../annex/annex.ts'
import {buildResolutionNotice} from '../draft/draft.acceptance.ts'
import {listCommitteeWarnings} from '../draft/draft.review.ts'
import {findUndoingOrders} from '../effect/effect.replaced.store.ts'
import {validateOrderBeforeIssue} from '../effect/effect.ts'
import {orderShowsRestrictedPay, redactOrderPreamble} from '../hidden-pay.ts'
import {listOrderLineWarnings} from '../line/line.warnings.ts'
import {describeAuthorityLimits} from '../line-terms.ts'
import {canDraftOrders, isOrderAboutActor} from '../order.actions.ts'
import {
  countOrderPeople,
  findApprovingStep,
  listOrderLines,
  listOrderLinesPage,
  officialsByIds,
  orders,
  resolveOrderAction,
} from '../order.store.ts'
import {type OrderLineProblems, type OrderState, orderLinesPerPage, orderPath} from '../order.ts'
import {findPendingOrderRequest, listOrderMismatchesWithRecords, mustIssueOrderAsSigned} from '../proposal.actions.ts'
import {findReinstatementIds} from '../reinstatement.ts'
import {
  buildSalaryAmendmentNotice,
  buildSignerChangesNotice,
  findRequestBeforeSignerChanges,
} from '../signer-changes/signer-changes.ts'
import type {OrderTable} from '../tables.ts'
import {loadAffiliationsAfterOrder} from '../transfer/transfer.store.ts'
import {loadPrintedValuesBeforeOrder} from '../values-before.store.ts'
import {maxShownProblems, type OrderPageData, orderPage} from './page.ts'
import {buildCorrectAgainNotice, buildUndoneNotice} from './undoing.page.ts'

/** The statuses in which warnings are shown: a mistake can still be stopped until the order is applied. */
const warnedStates: readonly OrderState[] = ['draft', 'proposed', 'approved', 'in-force']

/** The page of an order, with some of its lines. */
export async function loadOrderPage(
  deps: Deps,
  caller: Caller,
  order: OrderTable,
  {q = '', after = ''}: Record<string, string | undefined>,
  lang: Lang,
) {
  const {db} = deps
  const {ability} = caller
  const params = {q: q.trim().slice(0, 100), after: /^\d{1,9}$/.test(after) ? Number(after) : 0}
  const original = order.correctsOrderId === null ? undefined : await orders.one(db, ability, order.correctsOrderId)
  const cancelled = order.kind === 'cancel' ? original : undefined
  const listed = cancelled ?? order
  const lines = await listOrderLinesPage(db, listed.id, {
    ...params,
    text: params.q,
    limit: orderLinesPerPage + 1,
  })
  const problems = await problemsNow(deps, order)
  const warnings =
    warnedStates.includes(order.state) && !order.terms
      ? await listOrderLineWarnings(db, order, await listOrderLines(db, order.id))
      : []
  const named = [...lines, ...problems.slice(0, maxShownProblems), ...warnings].map(({officialId}) => officialId)
  const files = await listFileViewsForUser(deps, ability, {subject: 'Order', id: order.id}, translator(lang))
  const undoneBy = (await findUndoingOrders(db, [order])).get(order.id)
  const read: OrderPageData = {
    undoneBy,
    order: {...order, preamble: (await redactOrderPreamble(db, ability, order)) ?? null},
    asked: params,
    lines,
    count: (await countOrderPeople(db, ability, [order.id])).get(order.id) ?? 0,
    people: await officialsByIds(db, [...new Set(named)]),
    eve: await loadPrintedValuesBeforeOrder(db, lines, listed),
    reinstatements: await findReinstatementIds(db, [listed]),
    belongings: await loadAffiliationsAfterOrder(db, listed, lines),
    limits: new Map(
      await Array.fromAsync(
        lines,
        async (line) => [line.id, await describeAuthorityLimits(deps, db, listed, line)] as const,
      ),
    ),
    listed: await acceptsAnnex(db, order),
    appoints: (await resolveOrderAction(db, order)) === 'instate',
    directory: await unitDirectory(db),
    aboutReader: await isOrderAboutActor(db, caller.actor, order),
    signerNote: await loadOrderSignerNote(db, order, translator(lang)),
    problems,
    warnings,
    requestId: (await findPendingOrderRequest(db, order))?.id ?? order.decisionId,
    changedRequestId: await findRequestBeforeSignerChanges(db, order),
    remarks: await loadRejectionRemarks(db, caller, order),
    original,
    cancelled,
    files,
    approvalScans:
      files.length > 0 ? [] : await buildApprovalScanNotes(deps, ability, order.decisionId, translator(lang)),
    panels: await loadRecordPanels(deps, caller, {subject: 'Order', id: order.id}, lang),
    history: await loadTimeline(deps, caller, 'Order', order.id, lang),
  }
  return {
    ...orderPage(read, caller, lang),
    undoing: undoneBy
      ? buildUndoneNotice(undoneBy, await orders.one(db, ability, undoneBy.id), translator(lang))
      : canDraftOrders(ability, order.unitId)
        ? buildCorrectAgainNotice(order, translator(lang))
        : null,
    differences: await buildOrderDifferencesNotice(deps, caller, order, lang),
    committeeNotice: await buildCommitteeNotice(db, order, translator(lang)),
    resolutionNotice: await buildResolutionNotice(deps, caller, order, translator(lang)),
    roundAmendment: await buildSalaryAmendmentNotice(deps, ability, order, translator(lang)),
    signerChanges: await buildSignerChangesNotice(db, order, translator(lang)),
  }
}

/**
 * Builds the notice that an order no longer matches the current records. It is shown only to users who draft orders.
 */
export async function buildOrderDifferencesNotice(deps: Deps, {ability}: Caller, order: OrderTable, lang: Lang) {
  const found = canDraftOrders(ability, order.unitId) ? await listOrderMismatchesWithRecords(deps, deps.db, order) : []
  const showsItems = found.length > 0 && !(await orderShowsRestrictedPay(deps, ability, order.id))
  const state = (await mustIssueOrderAsSigned(deps.db, order)) ? 'signed' : 'unsigned'
  const action = state === 'signed' ? null : `${orderPath(order.id)}/update`
  return differencesNotice(found, {state, showsItems, action, version: order.version}, translator(lang))
}

export async function buildCommitteeNotice(db: Reader, order: OrderTable, t: Translate) {
  const warnings = await listCommitteeWarnings(db, order)
  if (warnings.length === 0) return null
  const items = warnings.map(({key, values}) => ({text: t(key, values), href: null}))
  return {...callout('attention', t('order.committee.title'), ''), items}
}

async function loadRejectionRemarks(
  db: Reader,
  {ability}: Caller,
  {state, decisionId}: OrderTable,
): Promise<string | null> {
  if (decisionId === null || state === 'proposed') return null
  const request = await findVisibleDecision(db, ability, decisionId)
  return request?.readable && ['returned', 'rejected'].includes(request.state)
    ? findLastSignerComment(db, decisionId)
    : null
}

/** Whether people can be added to this order from a workbook. */
async function acceptsAnnex(db: Reader, order: OrderTable): Promise<boolean> {
  const action = await resolveOrderAction(db, order)
  return action !== null && getAnnexColumnsForAction(action) !== null
}

/**
 * Lists a draft order's current validation problems or, for an issued order, the problems that prevented it from being
 * applied on its effective date.
 */
async function problemsNow({db}: Deps, order: OrderTable): Promise<OrderLineProblems[]> {
  if (order.state === 'draft') return validateOrderBeforeIssue(db, order)
  return order.heldUp === null ? [] : readJson(order.heldUp)
}

/** Loads the note on an order's signature, which is that of its approval if the approver signed the order. */
async function loadOrderSignerNote(db: Reader, order: OrderTable, t: Translate): Promise<string | null> {
  const own = (await loadSignerNotes(db, [order.id], t))(order.signedByName, order.orderedOn)
  const approval = !own && order.decisionId ? await findApprovingStep(db, order.decisionId) : undefined
  return approval && approval.signedByName === order.signedByName ? formatSignerNote(approval, t) : own
}
