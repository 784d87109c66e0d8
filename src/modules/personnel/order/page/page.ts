import {type Caller, type Translate, translator} from '#core'
import {decisionPath} from '#services/approvals'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatDay, fullName, type Lang} from '#thai'
import {buildPager, buildStageProgress, callout, confirmButton, fact, type Panel, pageHead, withQuery} from '#web'
import type {OfficialRow} from '../../official/official-row.ts'
import {annexesPath} from '../annex/annex.ts'
import {
  isOrderCorrectable,
  isOrderSignerCorrectable,
  orderCorrectionPath,
  orderSignerCorrectionPath,
} from '../correction/correction.ts'
import {canDraftOrders} from '../order.actions.ts'
import {
  addNewcomerPath,
  describeOrderProblem,
  formatOrderNumber,
  isDisciplinaryOrderKind,
  type OrderLineProblems,
  type OrderState,
  orderLinesPerPage,
  orderPath,
  orderStatusBadge,
  ordersPath,
} from '../order.ts'
import {formatOrderKind, isHiringLine} from '../reinstatement.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {buildOrderLineItem, canSeeOfficialSalary, type OrderLinesData} from './line.page.ts'
import {listUndoingLinks} from './undoing.page.ts'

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

export const maxShownProblems = 20

export type OrderPageData = OrderLinesData & {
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
  /** Whether the order appoints people, who may be new to the register. */
  appoints: boolean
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
  /** The order that this one cancels, if the user may read it. The page then lists that order's entries. */
  cancelled: OrderTable | undefined
  /** The issued order that corrects or cancels this one. */
  undoneBy: Pick<OrderTable, 'kind'> | undefined
  files: object[]
  /** Links to the scans that were given when the signature was recorded from paper. */
  approvalScans: object[]
  panels: Panel[]
  history: RecordTimeline
}

export function orderPage(read: OrderPageData, {ability, actor}: Caller, lang: Lang) {
  const {order, lines, people, files, approvalScans, panels, history} = read
  const t = translator(lang)
  const path = orderPath(order.id)
  const drafts = canDraftOrders(ability, order.unitId)
  const isDraft = drafts && order.state === 'draft'
  const isTyped = order.salaryRoundId === null
  const number = formatOrderNumber(order)
  const title = number ? `${order.subject} (${number})` : order.subject
  const print = order.origin === 'own' && !isDisciplinaryOrderKind(order.kind) ? `${path}/print` : null
  const isHiring =
    order.kind === 'instate' &&
    read.lines.length > 0 &&
    read.lines.every((line) => isHiringLine(line, read.people.get(line.officialId)))
  const scan = drafts && !isDisciplinaryOrderKind(order.kind) ? `${path}/scans/new` : null
  const menu = drafts ? menuOf(read, t) : []
  return {
    ...pageHead(title, {label: t('order.title'), href: ordersPath}),
    badge: orderStatusBadge(order.state, t, read.undoneBy),
    lead: `${isHiring ? t('order.hiring') : formatOrderKind(order.kind, read.reinstatements.has(order.id), t)} · ${order.issuer}`,
    stages: orderStages(order, lang, t),
    addLine: isDraft && isTyped && order.kind !== 'cancel' ? `${path}/lines/new` : null,
    addNewcomer: isDraft && read.appoints ? addNewcomerPath(order.id) : null,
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
    undo: drafts && !read.undoneBy ? listUndoingLinks(order, t) : [],
    print,
    menu,
    more: [...(print ? [{label: t('order.print'), href: print, icon: 'printer'}] : []), ...menu],
    remarks: read.remarks && callout('attention', t('order.cameBack'), read.remarks),
    notice: noticeOf(read, t),
    payNotice: payNoticeOf(read, ability, t),
    facts: factsOf(read, lang, t),
    ...linesPage(read, t),
    lines: lines.slice(0, orderLinesPerPage).map((line) => {
      const row = people.get(line.officialId)
      const may = drafts && isTyped && line.officialId !== actor.officialId
      if (!read.cancelled) return buildOrderLineItem(line, row, read, {ability, may, lang, t})
      const item = buildOrderLineItem(line, row, {...read, order: read.cancelled}, {ability, may: false, lang, t})
      return {...item, before: item.after || item.before, after: t('order.line.cancelled')}
    }),
    files,
    scan,
    approvalScans,
    scanCount: files.length + approvalScans.length,
    hasScans: files.length + approvalScans.length > 0 || scan !== null,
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
  if (isOrderSignerCorrectable(order))
    return [item('signerCorrection.title', orderSignerCorrectionPath(order.id), 'pencil')]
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
  if (isDisciplinaryOrderKind(order.kind) && order.state !== 'in-force')
    return callout('info', t('order.secret'), t('order.ofDiscipline'))
  if (problems.length === 0) return null
  const more = problems.length - maxShownProblems
  const lineAt = (id: string) => (id && order.state === 'draft' ? `${orderPath(order.id)}/lines/${id}/change` : null)
  return {
    tone: 'attention',
    title: t(order.state === 'in-force' ? 'order.heldUp' : 'order.checks'),
    text: more > 0 ? t('order.checksMore', {shown: maxShownProblems, count: problems.length}) : null,
    items: problems.slice(0, maxShownProblems).flatMap((line) =>
      line.problems.map((problem) => {
        const row = people.get(line.officialId)
        const {key, values} = describeOrderProblem(problem, line.place, row && fullName(row))
        return {text: t(key, values), href: lineAt(line.lineId)}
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
      ...fact(
        t('order.signedByName'),
        [...new Set([order.signedByName, order.signedByPost])].filter(Boolean).join(' ') || null,
      ),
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
