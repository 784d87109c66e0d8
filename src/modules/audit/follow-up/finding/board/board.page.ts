import {can, type Translate} from '#core'
import {daysBetween, grouped} from '#thai'
import {optionsOf, type PageReader, pageHead, pagerOf} from '#web'
import {type Agency, agencyOptions} from '../../../agencies.ts'
import {tortsPath} from '../../tort/tort.ts'
import {balanceOf} from '../balance.ts'
import {findingPath, findingsPath, stateBadge} from '../finding.ts'
import {awaitsAgency, awaitsVerification, type Completion, isFollowedUp} from '../follow-up/follow-up.ts'
import {replyStanding} from '../others/others.ts'
import {severityBadge} from '../severity.ts'
import type {FindingCounts} from './board.counts.store.ts'
import {type Owed, owedText, tortSummary} from './board.owed.ts'
import {type BoardRow, boardPageSize} from './board.store.ts'
import {
  type BoardFilter,
  boardFields,
  boardPath,
  boardStates,
  cursorOf,
  orders,
  soonDays,
  type What,
  whats,
} from './board.ts'

export type BoardRead = {
  rows: BoardRow[]
  filter: BoardFilter
  counts: FindingCounts
  owed: Owed
  replies: {all: number; late: number}
  /** How many cases of tort liability are open. */
  torts: number
  onFirst: boolean
  agencies: ReadonlyMap<string, Agency>
  /** The first audit unit for which the reader can register findings of other bodies. */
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
} as const satisfies Record<Exclude<What, 'reply'>, string>

/** The badge of a finding: its state, or what it waits for. */
export function standingBadge(row: Pick<BoardRow, 'state' | 'doneReportedOn' | 'verifiedOn'>, t: Translate) {
  if (isFollowedUp(row) && row.verifiedOn !== null) return {tone: 'good' as const, label: t('followUp.state.verified')}
  if (awaitsVerification(row)) return {tone: 'attention' as const, label: t('followUp.state.done')}
  return stateBadge(row, t)
}

/** Describes how many days remain until an open finding is due, or how many days it is overdue. */
export function describeDue(
  {dueOn, ...row}: Completion & Pick<BoardRow, 'state' | 'dueOn'>,
  today: string,
  t: Translate,
) {
  if (dueOn === null || !awaitsAgency(row)) return {late: false, words: null}
  const left = daysBetween(today, dueOn)
  return {late: left < 0, words: t(left < 0 ? 'auditee.daysLate' : 'auditee.daysLeft', {days: Math.abs(left)})}
}

/** The board of the province's open findings, the most urgent first. */
export function boardPage(read: BoardRead, {ability, today, t}: PageReader) {
  const {rows, filter, counts, onFirst, unit} = read
  const shown = rows.slice(0, boardPageSize)
  const last = shown.at(-1)
  const fields = boardFields(filter)
  const day = last && (filter.order === 'age' ? last.issuedOn : last.dueOn)
  const next =
    rows.length > boardPageSize && last
      ? boardPath([...fields, ['after', cursorOf({rank: last.place, day: day ?? null, id: last.id})]])
      : null
  const narrowed = fields.some(([key]) => key !== 'order')
  const tiles = tilesOf(read, t)
  return {
    ...pageHead(t('followUp.board.title')),
    lead: t('followUp.board.lead', {count: counts.all, overdue: counts.overdue}),
    tiles,
    quickFilters: tiles.filter(({tone}) => tone !== 'neutral'),
    orders: orders.map((order) => ({
      label: t(`followUp.order.${order}`),
      href: boardPath(boardFields({...filter, order})),
      current: order === filter.order,
    })),
    filters: {href: boardPath(fields, '/filters'), count: Object.keys(chosenOf(filter)).length},
    chips: chipsOf(read, t),
    clear: findingsPath,
    items: shown.map((row) => itemOf(row, read, today, t)),
    next,
    total: narrowed ? null : counts.all,
    pager: pagerOf(onFirst ? null : boardPath(fields), next),
    export: shown.length > 0 ? {href: boardPath(fields, '/export.xlsx'), count: narrowed ? null : counts.all} : null,
    print: boardPath([], '/report'),
    register: unit && can(ability, 'draft', 'Finding', {unitId: unit.id}) ? `${findingsPath}/others/new` : null,
    empty: {
      why: t(narrowed ? 'followUp.board.noneFound' : 'followUp.board.none'),
      todo: null,
      action: narrowed ? {label: t('list.clear'), href: findingsPath} : null,
    },
  }
}

function tilesOf({counts, replies, torts}: BoardRead, t: Translate) {
  const tile = (label: string, count: number, href: string, tone: string, note: string | null = null) => ({
    label: t(label, {days: soonDays}),
    value: grouped(count),
    note,
    href,
    tone: count === 0 ? 'neutral' : tone,
  })
  const late = replies.late > 0 ? t('others.board.late', {count: replies.late}) : null
  return [
    ...whats.map((what) => {
      const label = `followUp.what.${what}`
      const href = boardPath([['what', what]])
      return what === 'reply'
        ? tile(label, replies.all, href, late ? 'attention' : 'info', late)
        : tile(label, counts[what], href, tones[what])
    }),
    tile('tort.many', torts, tortsPath, 'info'),
  ]
}

function itemOf(row: BoardRow, {agencies, severities, owed}: BoardRead, today: string, t: Translate) {
  const due = describeDue(row, today, t)
  const {reply, tort} = owed(row.id)
  const {outstanding} = balanceOf({...row, recovered: tort?.recovered ?? null})
  return {
    id: row.id,
    href: findingPath(row.id),
    title: row.title,
    from: row.engagementTitle ?? t(`followUp.source.${row.source}`),
    letter: row.sourceLetter,
    reply: replyStanding(row, reply, today, t),
    money: owedText(row, tort, t),
    owed: outstanding ? t('others.board.outstanding', {amount: outstanding}) : null,
    tort: tort ? tortSummary(tort, today, t) : null,
    agency: agencies.get(row.agencyId)?.name ?? '',
    severity: severityBadge(row, severities),
    issuedOn: row.issuedOn,
    age: row.issuedOn === null ? null : t('followUp.age', {days: daysBetween(row.issuedOn, row.closedOn ?? today)}),
    dueOn: row.dueOn,
    left: due.words,
    late: due.late,
    percent: row.percent === null ? null : t('followUp.percentDone', {percent: row.percent}),
    extension: row.extensionAskedOn === null ? null : t('followUp.what.extension'),
    badge: standingBadge(row, t),
  }
}

/** Returns the filter values that the filter form edits. `what` and `order` are set by links instead. */
const chosenOf = ({what, order, ...chosen}: BoardFilter) => chosen

export function boardFilters(
  filter: BoardFilter,
  {agencies, severities}: {agencies: readonly Agency[]; severities: readonly string[]},
  t: Translate,
) {
  const chosen = chosenOf(filter)
  const place = {
    list: t('followUp.board.title'),
    back: boardPath(boardFields(filter)),
    chosen,
    count: Object.keys(chosen).length,
    keep: boardFields(filter)
      .filter(([name]) => !(name in chosen))
      .map(([name, value]) => ({name, value})),
  }
  const filters = [
    {name: 'agency', label: 'audit.agency', options: agencyOptions(agencies, filter.agency ?? null)},
    {name: 'severity', label: 'followUp.severityLabel', options: severities.map((value) => ({value, label: value}))},
    {
      name: 'state',
      label: 'followUp.stateLabel',
      options: optionsOf(boardStates, 'finding.state', t),
      blank: 'followUp.board.open',
    },
    {name: 'origin', label: 'followUp.originLabel', options: optionsOf(['own', 'others'], 'followUp.origin', t)},
  ]
  return {...place, filters}
}

function chipsOf({filter, agencies}: BoardRead, t: Translate) {
  const {what, agency, severity, state, origin} = filter
  const filterLabels: [keyof BoardFilter, string | null][] = [
    ['what', what ? t(`followUp.what.${what}`, {days: soonDays}) : null],
    ['agency', agency ? (agencies.get(agency)?.name ?? agency) : null],
    ['severity', severity ?? null],
    ['state', state ? t(`finding.state.${state}`) : null],
    ['origin', origin ? t(`followUp.origin.${origin}`) : null],
  ]
  return filterLabels.flatMap(([key, label]) =>
    label === null ? [] : [{label, href: boardPath(boardFields(filter, key))}],
  )
}
