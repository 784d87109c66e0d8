import {type Caller, type Translate, translator} from '#core'
import {decisionPath} from '#services/approvals'
import {type History, historyModel} from '#services/history'
import {formatDay, fullName, type Lang} from '#thai'
import {callout, confirmButton, fact, type Panel, pageHead, pagerOf, stagesOf, withQuery} from '#web'
import type {OfficialRow} from '../../official/official-row.ts'
import {annexesPath} from '../annex/annex.ts'
import {correctionPath, isCorrectable} from '../correction/correction.ts'
import {mayDraft} from '../order.actions.ts'
import {
  isDiscipline,
  type LineProblem,
  linesShown,
  type OrderState,
  orderPath,
  ordersPath,
  stateBadge,
  writtenOrder,
} from '../order.ts'
import {kindText} from '../reinstatement.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {type LinesRead, lineItem, seesPayOf} from './line.page.ts'

// The stages of an order, from its draft to its effect.

const ownPath: OrderState[] = ['draft', 'proposed', 'approved', 'in-force', 'applied']

/** An order that is only recorded here was approved and numbered elsewhere. */
const recordedPath: OrderState[] = ['draft', 'in-force', 'applied']

function orderStages({origin, state, orderedOn, effectiveOn}: OrderTable, lang: Lang, t: Translate) {
  const days: Partial<Record<OrderState, string | null>> = {'in-force': orderedOn, applied: effectiveOn}
  return stagesOf(origin === 'own' ? ownPath : recordedPath, state, (stage) => {
    const day = days[stage]
    return {label: t(`order.stage.${stage}`), on: day ? formatDay(day, lang, 'short') : null}
  })
}

export const problemsShown = 20

export type OrderRead = LinesRead & {
  /** Which lines to show: those with this part of a name, after this place. */
  asked: {q: string; after: number}
  /** One line more than the page shows tells that there is another page. */
  lines: OrderLineTable[]
  count: number
  people: ReadonlyMap<string, OfficialRow>
  /** Whether people can be added from a workbook. */
  listed: boolean
  /** Whether the order changes the reader's own file; then he may not discard the draft. */
  aboutReader: boolean
  signerNote: string | null
  requestId: string | null
  problems: LineProblem[]
  /** Why it was returned or rejected, for whoever may read its approval. */
  remarks: string | null
  original: OrderTable | undefined
  files: object[]
  panels: Panel[]
  history: History
}

export function orderPage(read: OrderRead, {ability, actor}: Caller, lang: Lang) {
  const {order, lines, people, files, panels, history} = read
  const t = translator(lang)
  const path = orderPath(order.id)
  const drafts = mayDraft(ability, order.unitId)
  const isDraft = drafts && order.state === 'draft'
  const isTyped = order.salaryRoundId === null
  const number = writtenOrder(order)
  const title = number ? `${order.subject} (${number})` : order.subject
  const print = order.origin === 'own' && !isDiscipline(order.kind) ? `${path}/print` : null
  const scan = drafts && !isDiscipline(order.kind) ? `${path}/scans/new` : null
  const menu = drafts ? menuOf(read, t) : []
  return {
    ...pageHead(title, {label: t('order.title'), href: ordersPath}),
    badge: stateBadge(order.state, t),
    lead: `${kindText(order.kind, read.reinstatements.has(order.id), t)} · ${order.issuer}`,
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
    lines: lines.slice(0, linesShown).map((line) => {
      const may = drafts && isTyped && line.officialId !== actor.officialId
      return lineItem(line, people.get(line.officialId), read, {ability, may, lang, t})
    }),
    files,
    scan,
    hasScans: files.length > 0 || scan !== null,
    panels,
    ...historyModel(history),
  }
}

function menuOf({order, aboutReader}: OrderRead, t: Translate) {
  const path = orderPath(order.id)
  const correction = correctionPath(order.id)
  const item = (label: string, href: string, icon: string) => ({label: t(`order.${label}`), href, icon})
  if (isCorrectable(order))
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

/** The number of lines, the search by name, and the links to other pages of the list. */
function linesPage({order, asked: {q, after}, lines, count}: OrderRead, t: Translate) {
  const path = orderPath(order.id)
  const at = (more: Record<string, string>) => withQuery(path, {q, ...more})
  const next = lines.length > linesShown ? at({after: String(lines[linesShown - 1]?.place)}) : null
  const label = t('order.line.find')
  return {
    total: count,
    next,
    pager: pagerOf(after > 0 ? at({}) : null, next),
    search: count > linesShown || q !== '' ? {action: path, q, label, placeholder: label, keep: []} : null,
    noLines: t(q === '' ? 'order.noLines' : 'order.line.notFound'),
  }
}

/** The problems to solve before a draft can go on, or why an issued order could not take effect. */
function noticeOf({order, problems, people}: OrderRead, t: Translate) {
  if (isDiscipline(order.kind)) return callout('info', t('order.secret'), t('order.ofDiscipline'))
  if (problems.length === 0) return null
  const more = problems.length - problemsShown
  const lineAt = (id: string) => (order.state === 'draft' ? `${orderPath(order.id)}/lines/${id}/change` : null)
  return {
    tone: 'attention',
    title: t(order.state === 'in-force' ? 'order.heldUp' : 'order.checks'),
    text: more > 0 ? t('order.checksMore', {shown: problemsShown, count: problems.length}) : null,
    items: problems.slice(0, problemsShown).flatMap((line) =>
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

/** Names the lines with warnings on other pages of the list. Those on this page have a warning at their line. */
function payNoticeOf({order, lines, warnings, people}: OrderRead, ability: Caller['ability'], t: Translate) {
  const here = new Set(lines.slice(0, linesShown).map(({id}) => id))
  const items = warnings.flatMap(({id, place, officialId}) => {
    const row = people.get(officialId)
    if (here.has(id) || !row || !seesPayOf(ability, row)) return []
    return [{text: t('order.place', {place, name: fullName(row)}), href: `${orderPath(order.id)}?after=${place - 1}`}]
  })
  if (items.length === 0) return null
  return {
    tone: 'attention',
    title: t('order.warningsElsewhere', {count: items.length}),
    text: null,
    items: items.slice(0, problemsShown),
  }
}

function factsOf({order, original, signerNote, requestId}: OrderRead, lang: Lang, t: Translate) {
  const day = (of: string | null) => (of === null ? null : formatDay(of, lang, 'long'))
  return [
    fact(t('order.originTitle'), t(`order.origin.${order.origin}`)),
    fact(t('order.number'), writtenOrder(order)),
    fact(t('order.orderedOn'), day(order.orderedOn)),
    {
      ...fact(t('order.signedByName'), [order.signedByName, order.signedByPost].filter(Boolean).join(' ') || null),
      note: signerNote,
    },
    fact(t('order.effectiveOn'), day(order.effectiveOn)),
    ...(order.cites === null ? [] : [fact(t('order.cites'), order.cites)]),
    ...(order.resolutionCited === null ? [] : [fact(t('order.resolutionCited'), order.resolutionCited)]),
    ...(original
      ? [fact(t('order.correctsOrderId'), writtenOrder(original) ?? original.subject, {href: orderPath(original.id)})]
      : []),
    ...(requestId ? [fact(t('order.decision'), t('order.decision'), {href: decisionPath(requestId)})] : []),
    fact(t('order.by'), order.recordedByName),
  ]
}
