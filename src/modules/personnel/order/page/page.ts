import {type Caller, type Deps, type Reader, type Translate, translator} from '#core'
import {readJson} from '#lib'
import {decisionPath, differencesNotice, findLastSignerComment, findVisibleDecision} from '#services/approvals'
import {listFileViewsForUser} from '#services/files'
import {loadSignerNotes} from '#services/from-paper'
import {loadTimeline, type RecordTimeline, toHistoryViewModel} from '#services/history'
import {buildNormalisedSearchText, formatDay, fullName, type Lang} from '#thai'
import {
  buildPager,
  buildStageProgress,
  callout,
  confirmButton,
  fact,
  loadRecordPanels,
  type Panel,
  pageHead,
  withQuery,
} from '#web'
import type {OfficialRow} from '../../official/official-row.ts'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {annexesPath, getAnnexColumnsForAction} from '../annex/annex.ts'
import {isOrderCorrectable, orderCorrectionPath} from '../correction/correction.ts'
import {validateOrderBeforeIssue} from '../effect/effect.ts'
import {orderShowsRestrictedPay, redactOrderPreamble} from '../hidden-pay.ts'
import {listOrderLineWarnings} from '../line/line.warnings.ts'
import {describeAuthorityLimits} from '../line-terms.ts'
import {canDraftOrders, isOrderAboutActor} from '../order.actions.ts'
import {
  countOrderLines,
  listOrderLines,
  listOrderLinesPage,
  officialsByIds,
  orders,
  resolveOrderAction,
} from '../order.store.ts'
import {
  formatOrderNumber,
  isDisciplinaryOrderKind,
  type OrderLineProblems,
  type OrderState,
  orderLinesPerPage,
  orderPath,
  orderStatusBadge,
  ordersPath,
} from '../order.ts'
import {findPendingOrderRequest, listOrderMismatchesWithRecords, mustIssueOrderAsSigned} from '../proposal.actions.ts'
import {findReinstatementIds, formatOrderKind} from '../reinstatement.ts'
import {
  buildSalaryAmendmentNotice,
  buildSignerChangesNotice,
  findRequestBeforeSignerChanges,
} from '../signer-changes/signer-changes.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {loadAffiliationsAfterOrder} from '../transfer/transfer.store.ts'
import {loadPrintedValuesBeforeOrder} from '../values-before.store.ts'
import {buildOrderLineItem, canSeeOfficialSalary, type OrderLinesData} from './line.page.ts'

/**
 * The stages of a personnel order that the province drafts in Mukda, as opposed to one that was issued elsewhere and
 * only recorded.
 */
const ownOrderStages: OrderState[] = ['draft', 'proposed', 'approved', 'in-force', 'applied']

/** The stages of an order that was approved and numbered elsewhere, and is only copied into Mukda. */
const recordedOrderStages: OrderState[] = ['draft', 'in-force', 'applied']

function orderStages({origin, state, orderedOn, effectiveOn}: OrderTable, lang: Lang, t: Translate) {
  const days: Partial<Record<OrderState, string | null>> = {'in-force': orderedOn, applied: effectiveOn}
  return buildStageProgress(origin === 'own' ? ownOrderStages : recordedOrderStages, state, (stage) => {
    const day = days[stage]
    return {label: t(`order.stage.${stage}`), on: day ? formatDay(day, lang, 'short') : null}
  })
}

const maxShownProblems = 20

type OrderPageData = OrderLinesData & {
  /**
   * The search and paging parameters for the order's list of officials. `q` is the search text, and the page starts
   * after line number `after`.
   */
  asked: {q: string; after: number}
  /** The entries of this page, plus one extra entry if another page follows. */
  lines: OrderLineTable[]
  count: number
  people: ReadonlyMap<string, OfficialRow>
  /** Whether people can be added from a workbook. */
  listed: boolean
  /** Whether the order changes the user's own personnel file, in which case the user may not discard the draft. */
  aboutReader: boolean
  signerNote: string | null
  requestId: string | null
  /**
   * The ID of the approval request that holds the order's text from before the signer's handwritten changes, or null.
   */
  changedRequestId: string | null
  problems: OrderLineProblems[]
  /** The reason why the order was returned or rejected, if the user may read its approval request. */
  remarks: string | null
  original: OrderTable | undefined
  files: object[]
  panels: Panel[]
  history: RecordTimeline
}

function orderPage(read: OrderPageData, {ability, actor}: Caller, lang: Lang) {
  const {order, lines, people, files, panels, history} = read
  const t = translator(lang)
  const path = orderPath(order.id)
  const drafts = canDraftOrders(ability, order.unitId)
  const isDraft = drafts && order.state === 'draft'
  const isTyped = order.salaryRoundId === null
  const number = formatOrderNumber(order)
  const title = number ? `${order.subject} (${number})` : order.subject
  const print = order.origin === 'own' && !isDisciplinaryOrderKind(order.kind) ? `${path}/print` : null
  const scan = drafts && !isDisciplinaryOrderKind(order.kind) ? `${path}/scans/new` : null
  const menu = drafts ? menuOf(read, t) : []
  return {
    ...pageHead(title, {label: t('order.title'), href: ordersPath}),
    badge: orderStatusBadge(order.state, t),
    lead: `${formatOrderKind(order.kind, read.reinstatements.has(order.id), t)} · ${order.issuer}`,
    stages: orderStages(order, lang, t),
    addLine: isDraft && isTyped && order.kind !== 'cancel' ? `${path}/lines/new` : null,
    addMany: isDraft && isTyped && read.listed ? annexesPath(order.id) : null,
    propose: isDraft && order.origin === 'own' ? `${path}/proposal` : null,
    issue: drafts && order.state === 'approved' ? `${path}/issue` : null,
    enforce:
      isDraft && order.origin === 'recorded'
        ? confirmButton(
            {
              action: `${path}/enforcement`,
              label: t('order.enforce.title'),
              what: t('order.enforce.what'),
              follows: read.warnings.length > 0 ? [t('order.warnings', {count: read.warnings.length})] : [],
              version: order.version,
            },
            t,
          )
        : null,
    print,
    menu,
    more: [...(print ? [{label: t('order.print'), href: print, icon: 'printer'}] : []), ...menu],
    remarks: read.remarks && callout('attention', t('order.cameBack'), read.remarks),
    notice: noticeOf(read, t),
    payNotice: payNoticeOf(read, ability, t),
    facts: factsOf(read, lang, t),
    ...linesPage(read, t),
    lines: lines.slice(0, orderLinesPerPage).map((line) => {
      const may = drafts && isTyped && line.officialId !== actor.officialId
      return buildOrderLineItem(line, people.get(line.officialId), read, {ability, may, lang, t})
    }),
    files,
    scan,
    hasScans: files.length > 0 || scan !== null,
    panels,
    ...toHistoryViewModel(history),
  }
}

function menuOf({order, aboutReader}: OrderPageData, t: Translate) {
  const path = orderPath(order.id)
  const correction = orderCorrectionPath(order.id)
  const item = (label: string, href: string, icon: string) => ({label: t(`order.${label}`), href, icon})
  if (isOrderCorrectable(order))
    return [
      item('correction.title', correction, 'pencil'),
      ...(order.kind === 'cancel' ? [] : [item('correction.add', `${correction}/lines/new`, 'plus')]),
    ]
  if (order.state !== 'draft') return []
  return [
    item('heading.title', `${path}/heading`, 'pencil'),
    ...(aboutReader ? [] : [item('discard.title', `${path}/discard`, 'trash')]),
  ]
}

/** Builds the total count, name search box and paging links for the list of people on a personnel order's page. */
function linesPage({order, asked: {q, after}, lines, count}: OrderPageData, t: Translate) {
  const path = orderPath(order.id)
  const at = (more: Record<string, string>) => withQuery(path, {q, ...more})
  const next = lines.length > orderLinesPerPage ? at({after: String(lines[orderLinesPerPage - 1]?.place)}) : null
  const label = t('order.line.find')
  return {
    total: count,
    next,
    pager: buildPager(after > 0 ? at({}) : null, next),
    search: count > orderLinesPerPage || q !== '' ? {action: path, q, label, placeholder: label, keep: []} : null,
    noLines: t(q === '' ? 'order.noLines' : 'order.line.notFound'),
  }
}

/**
 * Builds the notice that lists the problems which block a draft personnel order, or which prevented an issued order
 * from taking effect.
 */
function noticeOf({order, problems, people}: OrderPageData, t: Translate) {
  if (isDisciplinaryOrderKind(order.kind)) return callout('info', t('order.secret'), t('order.ofDiscipline'))
  if (problems.length === 0) return null
  const more = problems.length - maxShownProblems
  const lineAt = (id: string) => (order.state === 'draft' ? `${orderPath(order.id)}/lines/${id}/change` : null)
  return {
    tone: 'attention',
    title: t(order.state === 'in-force' ? 'order.heldUp' : 'order.checks'),
    text: more > 0 ? t('order.checksMore', {shown: maxShownProblems, count: problems.length}) : null,
    items: problems.slice(0, maxShownProblems).flatMap((line) =>
      line.problems.map(({key, values}) => {
        const row = people.get(line.officialId)
        return {
          text: t('order.atLine', {place: line.place, name: row ? fullName(row) : '', problem: t(key, values)}),
          href: lineAt(line.lineId),
        }
      }),
    ),
  }
}

/**
 * Lists the warnings for the order's lines that are not on the current page. Lines on the current page show their own
 * warnings.
 */
function payNoticeOf({order, lines, warnings, people}: OrderPageData, ability: Caller['ability'], t: Translate) {
  const here = new Set(lines.slice(0, orderLinesPerPage).map(({id}) => id))
  const items = warnings.flatMap(({id, place, officialId}) => {
    const row = people.get(officialId)
    if (here.has(id) || !row || !canSeeOfficialSalary(ability, row)) return []
    return [{text: t('order.place', {place, name: fullName(row)}), href: `${orderPath(order.id)}?after=${place - 1}`}]
  })
  if (items.length === 0) return null
  return {
    tone: 'attention',
    title: t('order.warningsElsewhere', {count: items.length}),
    text: null,
    items: items.slice(0, maxShownProblems),
  }
}

function factsOf({order, original, signerNote, requestId, changedRequestId}: OrderPageData, lang: Lang, t: Translate) {
  const day = (of: string | null) => (of === null ? null : formatDay(of, lang, 'long'))
  return [
    fact(t('order.originTitle'), t(`order.origin.${order.origin}`)),
    fact(t('order.number'), formatOrderNumber(order)),
    fact(t('order.orderedOn'), day(order.orderedOn)),
    {
      ...fact(t('order.signedByName'), [order.signedByName, order.signedByPost].filter(Boolean).join(' ') || null),
      note: signerNote,
    },
    fact(t('order.effectiveOn'), day(order.effectiveOn)),
    ...(order.preamble ? [fact(t('order.preamble'), order.preamble)] : []),
    ...(order.cites === null ? [] : [fact(t('order.cites'), order.cites)]),
    ...(order.resolutionCited === null ? [] : [fact(t('order.resolutionCited'), order.resolutionCited)]),
    ...(original
      ? [
          fact(t('order.correctsOrderId'), formatOrderNumber(original) ?? original.subject, {
            href: orderPath(original.id),
          }),
        ]
      : []),
    ...(requestId ? [fact(t('order.decision'), t('order.decision'), {href: decisionPath(requestId)})] : []),
    ...(changedRequestId
      ? [fact(t('order.signerChanges.before'), t('order.decision'), {href: decisionPath(changedRequestId)})]
      : []),
    fact(t('order.by'), order.recordedByName),
  ]
}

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
  const lines = await listOrderLinesPage(db, order.id, {
    ...params,
    text: buildNormalisedSearchText(params.q),
    limit: orderLinesPerPage + 1,
  })
  const problems = await problemsNow(deps, order)
  const warnings =
    warnedStates.includes(order.state) && !order.terms
      ? await listOrderLineWarnings(db, order, await listOrderLines(db, order.id))
      : []
  const named = [...lines, ...problems.slice(0, maxShownProblems), ...warnings].map(({officialId}) => officialId)
  const read: OrderPageData = {
    order: {...order, preamble: (await redactOrderPreamble(db, ability, order)) ?? null},
    asked: params,
    lines,
    count: (await countOrderLines(db, [order.id])).get(order.id) ?? 0,
    people: await officialsByIds(db, [...new Set(named)]),
    eve: await loadPrintedValuesBeforeOrder(db, lines, order),
    reinstatements: await findReinstatementIds(db, [order]),
    belongings: await loadAffiliationsAfterOrder(db, order, lines),
    limits: new Map(
      await Array.fromAsync(
        lines,
        async (line) => [line.id, await describeAuthorityLimits(deps, db, order, line)] as const,
      ),
    ),
    listed: await acceptsAnnex(db, order),
    directory: await unitDirectory(db),
    aboutReader: await isOrderAboutActor(db, caller.actor, order),
    signerNote: (await loadSignerNotes(db, [order.id], translator(lang)))(order.signedByName, order.orderedOn),
    problems,
    warnings,
    requestId: (await findPendingOrderRequest(db, order))?.id ?? order.decisionId,
    changedRequestId: await findRequestBeforeSignerChanges(db, order),
    remarks: await loadRejectionRemarks(db, caller, order),
    original: order.correctsOrderId === null ? undefined : await orders.one(db, ability, order.correctsOrderId),
    files: await listFileViewsForUser(deps, ability, {subject: 'Order', id: order.id}, translator(lang)),
    panels: await loadRecordPanels(deps, caller, {subject: 'Order', id: order.id}, lang),
    history: await loadTimeline(deps, caller, 'Order', order.id, lang),
  }
  return {
    ...orderPage(read, caller, lang),
    differences: await buildOrderDifferencesNotice(deps, caller, order, lang),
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
