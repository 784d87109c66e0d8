// The page of the approval requests that await the user, and the tabs that lead to the other lists of requests.
import {type Caller, canSome, type Translate} from '#core'
import {newId} from '#lib'
import {buildPager, pageHead, withQuery} from '#web'
import type {RequestedApproverAction} from './approval-request.ts'
import {decisionPath, decisionsPath, type loadApprovalKinds} from './decision.ts'
import {inboxPageSize} from './inbox.store.ts'
import type {DecisionTable, StepOutcome} from './tables.ts'

const inboxListNames = ['waiting', 'paper', 'proposed', 'signed'] as const
type InboxListName = (typeof inboxListNames)[number]

export const inboxListPath = (name: InboxListName): string =>
  name === 'waiting' ? decisionsPath : `${decisionsPath}/${name}`

export type InboxRow = Pick<
  DecisionTable,
  'id' | 'matter' | 'title' | 'state' | 'proposedByName' | 'proposedOn' | 'closedOn'
> & {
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
  rows: InboxRow[]
  read: ReadonlySet<string>
  kinds: Awaited<ReturnType<typeof loadApprovalKinds>>
  /** The entry after which this page begins; null for the first page. */
  after: string | null
  total: number
}

export function inboxPage(data: InboxPageData, caller: Caller, t: Translate) {
  const {rows, after, total} = data
  const page = rows.slice(0, inboxPageSize)
  const next = page.length < rows.length ? withQuery(decisionsPath, {after: page.at(-1)?.stepId}) : null
  return {
    ...pageHead(t('decision.nav')),
    lead: t('decision.list.waitingLead'),
    tabs: buildInboxTabs('waiting', caller, t),
    items: page.map((row) => buildInboxItem(row, data, t)),
    next,
    total,
    pager: buildPager(after === null ? null : decisionsPath, next),
    sign: page.length > 1 ? {action: `${decisionsPath}/signatures`, submission: newId()} : null,
    empty: {why: t('decision.list.waitingNone'), todo: t('decision.list.waitingNoneTodo'), action: null},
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

function buildInboxItem(row: InboxRow, {read, kinds}: InboxPageData, t: Translate) {
  const kind = kinds.get(row.matter)
  return {
    id: row.id,
    href: decisionPath(row.id),
    title: row.title,
    kind: kind ? t(kind.label) : row.matter,
    proposedBy: row.proposedByName,
    proposedOn: row.proposedOn,
    at: t(`decision.office.${row.office}`),
    since: row.sinceOn,
    badge: {tone: 'attention', label: t(`decision.kind.${row.kind}`)},
    read: read.has(row.id),
  }
}
