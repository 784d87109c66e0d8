import {can, type Translate} from '#core'
import {daysBetween, formatWithCommas} from '#thai'
import {buildPager, buildTranslatedOptions, type PageViewerContext, pageHead} from '#web'
import {type Agency, agencyOptions} from '../../../agencies.ts'
import {tortsPath} from '../../tort/tort.ts'
import {calculateFindingBalance} from '../balance.ts'
import {findingPath, findingStateBadge, findingsPath} from '../finding.ts'
import {
  awaitsCorrectiveAction,
  awaitsVerification,
  type FindingCompletionDates,
  isFindingInFollowUp,
} from '../follow-up/follow-up.ts'
import {buildExternalReplyBadge} from '../others/others.ts'
import {severityBadge} from '../severity.ts'
import type {FindingCounts} from './board.counts.store.ts'
import {describeTortCaseStatus, type FindingReplyAndTortLookup, formatBoardFindingAmounts} from './board.obligations.ts'
import {boardPageSize, type FindingsBoardRow} from './board.store.ts'
import {
  type BoardFilter,
  type BoardQuickFilter,
  boardQueryParams,
  boardQuickFilters,
  boardSortOrders,
  buildBoardCursor,
  findingDueSoonDays,
  findingsBoardFilterStates,
  findingsBoardPath,
  formatBoardCursor,
} from './board.ts'

export type FindingsBoardData = {
  rows: FindingsBoardRow[]
  filter: BoardFilter
  counts: FindingCounts
  owed: FindingReplyAndTortLookup
  replies: {all: number; late: number}
  /** How many cases of tort liability are open. */
  torts: number
  onFirst: boolean
  agencies: ReadonlyMap<string, Agency>
  /**
   * The first audit unit in which the user may record findings made by external audit bodies, or null if there is none.
   */
  unit: {id: string} | null
  /** The office's severity levels, most severe first. */
  severities: readonly string[]
}

const tones = {
  overdue: 'attention',
  soon: 'info',
  response: 'info',
  verification: 'attention',
  extension: 'attention',
  closure: 'info',
} as const satisfies Record<Exclude<BoardQuickFilter, 'reply'>, string>

/** The badge of a finding: its state, or what it waits for. */
export function findingProgressBadge(
  row: Pick<FindingsBoardRow, 'state' | 'doneReportedOn' | 'verifiedOn'>,
  t: Translate,
) {
  if (isFindingInFollowUp(row) && row.verifiedOn !== null)
    return {tone: 'good' as const, label: t('followUp.state.verified')}
  if (awaitsVerification(row)) return {tone: 'attention' as const, label: t('followUp.state.done')}
  return findingStateBadge(row, t)
}

/** Describes how many days remain until an open finding is due, or how many days it is overdue. */
export function describeFindingDeadline(
  {dueOn, ...row}: FindingCompletionDates & Pick<FindingsBoardRow, 'state' | 'dueOn'>,
  today: string,
  t: Translate,
) {
  if (dueOn === null || !awaitsCorrectiveAction(row)) return {late: false, words: null}
  const left = daysBetween(today, dueOn)
  return {late: left < 0, words: t(left < 0 ? 'auditee.daysLate' : 'auditee.daysLeft', {days: Math.abs(left)})}
}

/** The board of the province's open findings, the most urgent first. */
export function findingsBoardPage(read: FindingsBoardData, {ability, today, t}: PageViewerContext) {
  const {rows, filter, counts, onFirst, unit} = read
  const shown = rows.slice(0, boardPageSize)
  const last = shown.at(-1)
  const fields = boardQueryParams(filter)
  const next =
    rows.length > boardPageSize && last
      ? findingsBoardPath([...fields, ['after', formatBoardCursor(buildBoardCursor(last, filter))]])
      : null
  const narrowed = fields.some(([key]) => key !== 'order')
  const tiles = buildTiles(read, t)
  return {
    ...pageHead(t('engagement.tab.findings')),
    lead: t('followUp.board.lead', {count: counts.all, overdue: counts.overdue}),
    tiles,
    quickFilters: tiles.filter(({tone}) => tone !== 'neutral'),
    orders: boardSortOrders.map((order) => ({
      label: t(`followUp.order.${order}`),
      href: findingsBoardPath(boardQueryParams({...filter, order})),
      current: order === filter.order,
    })),
    filters: {href: findingsBoardPath(fields, '/filters'), count: Object.keys(filterFormValues(filter)).length},
    chips: buildFilterChips(read, t),
    clear: findingsPath,
    items: shown.map((row) => buildFindingListItem(row, read, today, t)),
    next,
    total: narrowed ? null : counts.all,
    pager: buildPager(onFirst ? null : findingsBoardPath(fields), next),
    export:
      shown.length > 0 ? {href: findingsBoardPath(fields, '/export.xlsx'), count: narrowed ? null : counts.all} : null,
    print: findingsBoardPath([], '/report'),
    register: unit && can(ability, 'draft', 'Finding', {unitId: unit.id}) ? `${findingsPath}/others/new` : null,
    empty: {
      why: t(narrowed ? 'followUp.board.noneFound' : 'followUp.board.none'),
      todo: null,
      action: narrowed ? {label: t('list.clear'), href: findingsPath} : null,
    },
  }
}

function buildTiles({counts, replies, torts}: FindingsBoardData, t: Translate) {
  const tile = (label: string, count: number, href: string, tone: string, note: string | null = null) => ({
    label: t(label, {days: findingDueSoonDays}),
    value: formatWithCommas(count),
    note,
    href,
    tone: count === 0 ? 'neutral' : tone,
  })
  const late = replies.late > 0 ? t('others.board.late', {count: replies.late}) : null
  return [
    ...boardQuickFilters.map((what) => {
      const label = `followUp.what.${what}`
      const href = findingsBoardPath([['what', what]])
      return what === 'reply'
        ? tile(label, replies.all, href, late ? 'attention' : 'info', late)
        : tile(label, counts[what], href, tones[what])
    }),
    tile('tort.many', torts, tortsPath, 'info'),
  ]
}

/** Describes a finding in words, for the board and for the API, which promises each of these fields. */
export function buildFindingListItem(
  row: FindingsBoardRow,
  {agencies, severities, owed}: Pick<FindingsBoardData, 'agencies' | 'severities' | 'owed'>,
  today: string,
  t: Translate,
) {
  const due = describeFindingDeadline(row, today, t)
  const {reply, tort} = owed(row.id)
  const {outstanding} = calculateFindingBalance({...row, recovered: tort?.recovered ?? null})
  return {
    id: row.id,
    href: findingPath(row.id),
    title: row.title,
    from: row.engagementTitle ?? t(`followUp.source.${row.source}`),
    letter: row.sourceLetter,
    reply: buildExternalReplyBadge(row, reply, today, t),
    money: formatBoardFindingAmounts(row, tort, t),
    owed: outstanding ? t('others.board.outstanding', {amount: outstanding}) : null,
    tort: tort ? describeTortCaseStatus(tort, today, t) : null,
    agency: agencies.get(row.agencyId)?.name ?? '',
    severity: severityBadge(row, severities),
    category: row.category,
    issuedOn: row.issuedOn,
    age:
      row.issuedOn === null
        ? null
        : t(row.closedOn ? 'followUp.closedAfter' : 'followUp.age', {
            days: daysBetween(row.issuedOn, row.closedOn ?? today),
          }),
    dueOn: row.dueOn,
    left: due.words,
    late: due.late,
    percent: row.percent === null ? null : t('followUp.percentDone', {percent: row.percent}),
    extension: row.extensionAskedOn === null ? null : t('followUp.what.extension'),
    badge: findingProgressBadge(row, t),
  }
}

export const formatStateFilter = (state: NonNullable<BoardFilter['state']>, t: Translate) =>
  t(state === 'all' ? 'followUp.board.anyState' : `finding.state.${state}`)

/**
 * Says whether the board covers the open findings or all, and links to the other choice. Returns null if a status or a
 * quick filter is chosen, whose chip says what is covered.
 */
export function describeBoardScope({state, ...others}: BoardFilter, t: Translate) {
  if (others.what || (state && state !== 'all')) return null
  return {
    text: t(state ? 'followUp.board.coversAll' : 'followUp.board.coversOpen'),
    label: t(state ? 'followUp.board.showOpen' : 'followUp.board.showAll'),
    href: findingsBoardPath(boardQueryParams(state ? others : {...others, state: 'all'})),
  }
}

/** Returns the filter values that the filter form edits. `what` and `order` are set by links instead. */
const filterFormValues = ({what, order, ...chosen}: BoardFilter) => chosen

export function boardFilters(
  filter: BoardFilter,
  {
    agencies,
    severities,
    categories,
  }: {agencies: readonly Agency[]} & Record<'severities' | 'categories', readonly string[]>,
  t: Translate,
) {
  const chosen = filterFormValues(filter)
  const place = {
    list: t('engagement.tab.findings'),
    back: findingsBoardPath(boardQueryParams(filter)),
    chosen,
    count: Object.keys(chosen).length,
    keep: boardQueryParams(filter)
      .filter(([name]) => !(name in chosen))
      .map(([name, value]) => ({name, value})),
  }
  const filters = [
    {name: 'agency', label: 'audit.agency', options: agencyOptions(agencies, filter.agency ?? null)},
    {name: 'severity', label: 'followUp.severityLabel', options: severities.map((value) => ({value, label: value}))},
    {name: 'category', label: 'finding.field.category', options: categories.map((value) => ({value, label: value}))},
    {
      name: 'state',
      label: 'followUp.stateLabel',
      options: findingsBoardFilterStates.map((value) => ({value, label: formatStateFilter(value, t)})),
      blank: 'followUp.board.open',
    },
    {
      name: 'origin',
      label: 'followUp.originLabel',
      options: buildTranslatedOptions(['own', 'others'], 'followUp.origin', t),
    },
  ]
  return {...place, filters}
}

function buildFilterChips({filter, agencies}: FindingsBoardData, t: Translate) {
  const {what, agency, severity, state, origin} = filter
  const filterLabels: [keyof BoardFilter, string | null][] = [
    ['what', what ? t(`followUp.what.${what}`, {days: findingDueSoonDays}) : null],
    ['agency', agency ? (agencies.get(agency)?.name ?? agency) : null],
    ['severity', severity ?? null],
    ['category', filter.category ?? null],
    ['state', state ? formatStateFilter(state, t) : null],
    ['origin', origin ? t(`followUp.origin.${origin}`) : null],
  ]
  return filterLabels.flatMap(([key, label]) =>
    label === null ? [] : [{label, href: findingsBoardPath(boardQueryParams(filter, key))}],
  )
}
