import {type Caller, canSome, type Translate} from '#core'
import {pageHead, pagerOf, withQuery} from '#web'
import {cursorOf} from '../../position/position-list.ts'
import {orderPath, ordersPath, stateBadge, writtenOrder} from '../order.ts'
import {kindText} from '../reinstatement.ts'
import type {OrderTable} from '../tables.ts'
import {type Choice, choiceNames, choices, fieldsOf, type OrderFilter, orderings, pageSize} from './list.ts'

type ListPageData = {
  rows: OrderTable[]
  counts: ReadonlyMap<string, number>
  reinstatements: ReadonlySet<string>
  filter: OrderFilter
  /** The name of the official whose orders are asked for. */
  official: string | null
  total: number
  onFirst: boolean
}

export function ordersPage(
  {rows, counts, reinstatements, filter, official, total, onFirst}: ListPageData,
  {ability}: Caller,
  t: Translate,
) {
  const page = rows.slice(0, pageSize)
  const last = page.at(-1)
  const drafts = canSome(ability, 'draft', 'Order')
  const fields = fieldsOf(filter)
  const next =
    rows.length > pageSize && last
      ? withQuery(ordersPath, [...fields, ['after', cursorOf({key: last.effectiveOn, id: last.id})]])
      : null
  const chips = chipsOf(filter, official, t)
  const narrowed = chips.length > 0 || filter.text !== ''
  return {
    ...pageHead(t('order.title')),
    lead: t('order.list.sentence', {count: total}),
    add: drafts ? `${ordersPath}/new` : null,
    record: drafts ? `${ordersPath}/recorded/new` : null,
    search: {
      action: ordersPath,
      q: filter.text,
      label: t('order.search'),
      placeholder: t('order.search'),
      keep: fieldsOf(filter, 'q').map(([name, value]) => ({name, value})),
    },
    filters: {href: withQuery(`${ordersPath}/filters`, fields), count: chips.length},
    chips,
    clear: ordersPath,
    tabs: orderings.map((ordering) => ({
      label: t(`order.list.by.${ordering}`),
      href: withQuery(ordersPath, fieldsOf({...filter, ordering})),
      current: ordering === filter.ordering,
    })),
    items: page.map((row) => ({
      id: row.id,
      href: orderPath(row.id),
      number: writtenOrder(row),
      subject: row.subject,
      kind: kindText(row.kind, reinstatements.has(row.id), t),
      issuer: row.issuer,
      effectiveOn: row.effectiveOn,
      people: counts.get(row.id) ?? 0,
      badge: stateBadge(row.state, t),
    })),
    next,
    total,
    pager: pagerOf(onFirst ? null : withQuery(ordersPath, fields), next),
    export: total > 0 ? {href: withQuery(`${ordersPath}/export.xlsx`, fields), count: total} : null,
    empty: {
      why: t(narrowed ? 'order.none' : 'order.list.empty'),
      todo: drafts && !narrowed ? t('order.noneTodo') : null,
      action: narrowed ? {label: t('list.clear'), href: ordersPath} : null,
    },
  }
}

const named = (name: Choice, value: string, t: Translate): string => t(`order.${name}.${value}`)

function chipsOf(filter: OrderFilter, official: string | null, t: Translate) {
  const chip = (name: string, label: string) => ({label, href: withQuery(ordersPath, fieldsOf(filter, name))})
  return [
    ...choiceNames.flatMap((name) => {
      const value = filter.only[name]
      return value ? [chip(name, named(name, value, t))] : []
    }),
    ...(filter.year === null ? [] : [chip('year', t('order.list.year', {year: String(filter.year)}))]),
    ...(filter.officialId === null ? [] : [chip('official', official ?? t('order.official'))]),
  ]
}

export function orderFilters(filter: OrderFilter, years: number[], t: Translate) {
  const fields = fieldsOf(filter)
  const options = (name: Choice) => choices[name].map((value) => ({value, label: named(name, value, t)}))
  return {
    list: t('order.title'),
    back: withQuery(ordersPath, fields),
    chosen: Object.fromEntries(fields),
    count: chipsOf(filter, null, t).length,
    keep: fields
      .filter(([name]) => name === 'q' || name === 'order' || name === 'official')
      .map(([name, value]) => ({name, value})),
    filters: [
      {name: 'kind', label: 'order.kindTitle', options: options('kind')},
      {name: 'state', label: 'order.stateTitle', options: options('state')},
      {name: 'year', label: 'order.numberYear', options: years.map((year) => ({value: `${year}`, label: `${year}`}))},
      {name: 'origin', label: 'order.originTitle', options: options('origin')},
    ],
  }
}
