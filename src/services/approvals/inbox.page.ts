// The lists of approval requests: awaiting the user, submitted by the user's office, and signed by the user.
import {type Caller, canSome, type Translate} from '#core'
import {newId} from '#lib'
import {buildPager, pageHead, withQuery} from '#web'
import type {RequestedApproverAction} from './approval-request.ts'
import {approvalOutcomeBadgeTones, decisionStateBadge, signerChangesBadge} from './decision.page.ts'
import {decisionPath, decisionsPath, type loadApprovalKinds} from './decision.ts'
import {inboxPageSize} from './inbox.store.ts'
import type {DecisionTable, StepOutcome} from './tables.ts'

export const inboxListNames = ['waiting', 'paper', 'proposed', 'signed'] as const
export type InboxListName = (typeof inboxListNames)[number]

export const inboxListPath = (name: InboxListName): string =>
  name === 'waiting' ? decisionsPath : `${decisionsPath}/${name}`

export type InboxRow = Pick<DecisionTable, 'id' | 'matter' | 'title' | 'state' | 'proposedByName' | 'proposedOn'> & {
  office: string | null
  kind: RequestedApproverAction | null
  sinceOn: string | null
  names?: string | null
  stepId?: string
  outcome?: StepOutcome | null
  signedOn?: string | null
  onPaper?: number
}

type InboxPageData = {
  name: Exclude<InboxListName, 'paper'>
  rows: InboxRow[]
  read: ReadonlySet<string>
  kinds: Awaited<ReturnType<typeof loadApprovalKinds>>
  /** The entry after which this page begins; null for the first page. */
  after: string | null
  /** The length of the list; null when it was not counted. */
  counted: number | null
}

export function inboxPage({name, rows, read, kinds, after, counted}: InboxPageData, caller: Caller, t: Translate) {
  const title = t('decision.nav')
  const page = rows.slice(0, inboxPageSize)
  const last = page.at(-1)
  const path = inboxListPath(name)
  const next = page.length < rows.length && last ? withQuery(path, {after: last.stepId ?? last.id}) : null
  const whole = after === null && next === null
  return {
    ...pageHead(title),
    lead: t(`decision.list.${name}Lead`),
    tabs: buildInboxTabs(name, caller, t),
    tabsLabel: title,
    stateLabel: t(name === 'waiting' ? 'decision.list.asked' : 'decision.list.state'),
    items: page.map((row) => buildInboxItem(row, name, read, kinds, t)),
    next,
    total: counted ?? (whole ? page.length : null),
    pager: buildPager(after === null ? null : path, next),
    sign: name === 'waiting' && page.length > 1 ? {action: `${decisionsPath}/signatures`, submission: newId()} : null,
    empty: {why: t(`decision.list.${name}None`), todo: t(`decision.list.${name}NoneTodo`), action: null},
  }
}

export function buildInboxTabs(current: InboxListName, {ability, actor}: Caller, t: Translate) {
  const shown = (name: InboxListName) => {
    if (name === 'paper' || name === 'proposed') return actor.kind === 'account'
    return canSome(ability, 'decide', 'DecisionStep')
  }
  return inboxListNames
    .filter((name) => name === current || shown(name))
    .map((name) => ({label: t(`decision.list.${name}`), href: inboxListPath(name), current: name === current}))
}

function buildInboxItem(
  row: InboxRow,
  list: InboxListName,
  read: ReadonlySet<string>,
  kinds: InboxPageData['kinds'],
  t: Translate,
) {
  const kind = kinds.get(row.matter)
  return {
    id: row.id,
    href: decisionPath(row.id),
    title: row.title,
    kind: kind ? t(kind.label) : row.matter,
    proposedBy: row.proposedByName,
    proposedOn: row.proposedOn,
    at: row.office ? t(`decision.office.${row.office}`) : null,
    since: row.sinceOn,
    badge: buildRowBadge(row, list, t),
    signedOn: row.signedOn ?? null,
    onPaper: row.onPaper === 1,
    read: read.has(row.id),
  }
}

/**
 * Builds a row's badge. The inbox shows the action requested of the user; other lists show the user's response or the
 * request's status.
 */
function buildRowBadge({kind, outcome, state, names = null}: InboxRow, list: InboxListName, t: Translate) {
  if (list === 'waiting' && kind) return {tone: 'attention', label: t(`decision.kind.${kind}`)}
  const changed = signerChangesBadge({state, names}, t)
  if (changed && (!outcome || outcome === 'approve')) return changed
  if (outcome) return {tone: approvalOutcomeBadgeTones[outcome], label: t(`decision.outcome.${outcome}`)}
  return decisionStateBadge(state, t)
}
