import {type Ability, can, canSome, type Translate} from '#core'
import {isUnsure} from '#core/rules'
import {type Day, daysBetween, formatMonth, fullName, type Lang} from '#thai'
import {pageHead, withQuery} from '#web'
import {type DayPlace, writePlace} from '../day-place.ts'
import {officialPath, officialsPath, postName} from '../official/official.ts'
import type {UnderWay} from '../order/list/list.store.ts'
import {orderPath, startPath} from '../order/order.ts'
import type {Directory} from '../unit/unit-directory.ts'
import type {ProbationRow} from './probation.store.ts'
import {
  type Evaluations,
  evaluationsOf,
  fieldsOf,
  type ProbationFilter,
  type ProbationLaw,
  type ProbationTab,
  probationsPath,
  probationTabs,
  standingOf,
} from './probation.ts'

export type Probation = ProbationRow & DayPlace & {evaluations: Evaluations; standing: Exclude<ProbationTab, 'all'>}

/** The day for people who only need an order, which sorts them after all evaluations. */
const nothingDue = '9999-12-31'

/** In order of the next evaluation, then of name. */
export const inOrder = (rows: readonly ProbationRow[], law: ProbationLaw, today: Day): Probation[] =>
  rows
    .map((row) => {
      const evaluations = evaluationsOf(row, law)
      return {...row, evaluations, standing: standingOf(evaluations, today), day: evaluations.next ?? nothingDue}
    })
    .sort(before)

/** Compares two places; negative if the first comes first. */
export function before(one: DayPlace, other: DayPlace): number {
  const keyOf = ({day, sortKey, id}: DayPlace) => `${day}${sortKey} ${id}`
  const left = keyOf(one)
  const right = keyOf(other)
  return left < right ? -1 : left > right ? 1 : 0
}

export const within = (rows: readonly Probation[], tab: ProbationTab): Probation[] =>
  rows.filter(({standing}) => tab === 'all' || standing === tab)

export type Reading = {
  law: ProbationLaw
  filter: ProbationFilter
  directory: Directory
  today: Day
  ability: Ability
  orders: UnderWay
  lang: Lang
  t: Translate
}

export function probationsPage(all: readonly Probation[], shown: Probation[], later: boolean, reading: Reading) {
  const {filter, directory, ability, t} = reading
  const fields = fieldsOf(filter)
  const last = shown.at(-1)
  const count = (tab: ProbationTab) => within(all, tab).length
  const unit = filter.unit && (directory.get(filter.unit)?.label ?? filter.unit)
  const chips = unit ? [{label: unit, href: withQuery(probationsPath, fieldsOf(filter, 'unit'))}] : []
  return {
    ...pageHead(t('personnel.probation.many'), {label: t('personnel.official.list.title'), href: officialsPath}),
    sentence: t('personnel.probation.sentence', {count: all.length, overdue: count('overdue')}),
    tabs: probationTabs.map((tab) => ({
      label: t('personnel.contract.tab', {tab: t(`personnel.probation.${tab}`), count: count(tab)}),
      href: withQuery(probationsPath, fieldsOf({...filter, tab})),
      current: tab === filter.tab,
    })),
    filters: {href: withQuery(`${probationsPath}/filters`, fields), count: chips.length},
    chips,
    clear: withQuery(probationsPath, fieldsOf({...filter, unit: ''})),
    export: canSome(ability, 'export', 'Official')
      ? {href: withQuery(`${probationsPath}/export.xlsx`, fields), count: null}
      : null,
    items: shown.map((row, at) => ({...itemOf(row, reading), part: partOf(row, shown[at - 1], reading)})),
    units: unitsOf(all, reading),
    law: describeLaw(reading),
    next: later && last ? withQuery(probationsPath, [...fields, ['after', writePlace(last)]]) : null,
    total: count(filter.tab),
    empty:
      shown.length > 0
        ? null
        : {
            why: t(`personnel.probation.empty.${filter.tab}`),
            todo: null,
            action: chips.length > 0 ? {label: t('list.clear'), href: probationsPath} : null,
          },
  }
}

/** The heading above a row if a new month begins there or the overdue ones end; otherwise null. */
function partOf(row: Probation, above: Probation | undefined, {lang, t}: Reading): string | null {
  const textOf = ({standing, day}: Probation) =>
    standing === 'coming'
      ? t('personnel.probation.month', {month: formatMonth(day, lang)})
      : t(`personnel.probation.${standing}`)
  const own = textOf(row)
  return above && textOf(above) === own ? null : own
}

export function itemOf(row: Probation, {directory, today, ability, orders, t}: Reading) {
  const {evaluations, standing} = row
  const order = orders.get(row.id)
  const drafts = standing === 'evaluated' && !order && canSome(ability, 'draft', 'Order')
  const records = standing !== 'evaluated' && can(ability, 'correct', 'Official', row)
  return {
    id: row.id,
    href: officialPath(row.id),
    name: fullName(row),
    position: postName(row),
    unit: directory.get(row.unitId)?.label ?? '',
    since: row.onProbationSince,
    extended: row.probationExtended === 1,
    first: evaluations.first,
    last: evaluations.last,
    badge: {tone: tones[standing], label: standingText(row, today, t)},
    order: order ? {label: t(`order.state.${order.state}`), href: orderPath(order.orderId)} : null,
    record: records ? `${officialPath(row.id)}/correction#f-probationEvaluations` : null,
    results: drafts
      ? (['probation-passed', 'probation-failed'] as const).map((kind) => ({
          label: t(`personnel.probation.order.${kind}`),
          href: startPath(kind, row.id),
        }))
      : [],
  }
}

const tones = {overdue: 'attention', coming: 'info', evaluated: 'neutral'} as const

export function standingText({evaluations: {next}, standing}: Probation, today: Day, t: Translate): string {
  if (next === null) return t('personnel.probation.awaitsOrder')
  if (standing === 'overdue') return t('personnel.contract.over', {count: daysBetween(next, today)})
  return next === today
    ? t('personnel.probation.today')
    : t('personnel.probation.left', {count: daysBetween(today, next)})
}

/** The numbers for each unit, with the most overdue first. Empty if there is only one unit. */
function unitsOf(all: readonly Probation[], {filter, directory}: Reading) {
  const places = new Map([...directory.keys()].map((id, at) => [id, at]))
  const units = [...Map.groupBy(all, ({unitId}) => unitId)].map(([id, rows]) => ({
    id,
    name: directory.get(id)?.label ?? '',
    href: withQuery(probationsPath, fieldsOf({...filter, unit: id})),
    people: rows.length,
    overdue: within(rows, 'overdue').length,
    evaluated: within(rows, 'evaluated').length,
  }))
  const placeOf = ({id}: {id: string}) => places.get(id) ?? places.size
  return units.length < 2
    ? []
    : units.sort((one, other) => other.overdue - one.overdue || placeOf(one) - placeOf(other))
}

/** The law behind the days, and how certain it is. */
const describeLaw = ({law: {firstMonths, all}, t}: Reading) => ({
  citation: all.instrument,
  certainty: isUnsure(all.certainty) ? t(`rules.certainty.${all.certainty}`) : null,
  first: t('personnel.probation.firstMonths', {count: firstMonths}),
  href: all.href,
})
