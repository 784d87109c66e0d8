// Says in words which rows a list has: as chips on the page, and as lines in a chart and a workbook.
import type {Translate} from '#core'
import {formatDay, type Lang, readThaiDate} from '#thai'
import {withQuery} from '#web'
import {type Range, toArrangementParameters} from './arrangement.ts'
import {type ListFilter, type ListRequest, withoutEmpty} from './list.ts'
import {formatGroupHeading, formatSum} from './list-column.ts'
import type {ListView} from './list-view.ts'
import {isOpenPeriod, resolvePeriodEnd} from './periods.ts'

/** Loads the list's own filters, unless none can be in use and `isNeeded` is false. */
export const loadOwnFilters = async <Row>({source, ownParameters}: ListView<Row>, isNeeded: boolean) =>
  isNeeded || ownParameters.some(([name]) => name !== 'q') ? withoutEmpty(await source.filters?.()) : []

function formatFilterValue({kind, options}: ListFilter, value: string, {today, lang, t}: ListRequest): string {
  const periodEnd = resolvePeriodEnd(value, today)
  const read = kind === 'date' ? readThaiDate(periodEnd ?? value.slice(0, 100)) : null
  if (!read?.ok) return options?.find((it) => it.value === value)?.label ?? value
  const day = formatDay(read.day, lang, 'short')
  return periodEnd ? t('list.periodEnd', {period: t(`list.period.${value}`), day}) : day
}

function describeRange<Row>({column, from, to, period}: Range<Row>, t: Translate, lang: Lang): string {
  const format = (end: string | number | null) =>
    typeof end === 'number' ? formatSum(column, end) : end && formatDay(end, lang, 'short')
  const ends = t(`list.range.${from === null ? 'to' : to === null ? 'from' : 'between'}`, {
    from: format(from) ?? '',
    to: format(to) ?? '',
  })
  if (!period) return ends
  return isOpenPeriod(period) ? t(`list.period.${period}`) : `${t(`list.period.${period}`)} (${ends})`
}

/** Lists the filters in force. `href` is the list without that filter. */
export function listActiveFilters<Row>(view: ListView<Row>, filters: readonly ListFilter[]) {
  const {arrangement, ownParameters, path, query, linkTo, source} = view
  const {t, lang} = view.request
  const {selections, ranges, uncounted} = arrangement
  const without = (name: string) =>
    withQuery(path, [...ownParameters.filter(([other]) => other !== name), ...toArrangementParameters(arrangement)])
  return [
    ...(source.search && query.q?.trim()
      ? [{label: `${t('list.search')} · “${query.q.trim()}”`, href: without('q')}]
      : []),
    ...filters.flatMap((filter) => {
      const value = query[filter.name]
      // 'All years' beside one selected year would contradict it.
      const isNarrowed = value === 'all' && selections.some((it) => it.dimension.name === filter.name && !it.isExcluded)
      return value && !isNarrowed
        ? {label: `${t(filter.label)} · ${formatFilterValue(filter, value, view.request)}`, href: without(filter.name)}
        : []
    }),
    ...selections.map((selection) => {
      const {dimension, key, isExcluded} = selection
      const value = formatGroupHeading(dimension, key, t)
      return {
        label: `${dimension.periodOf ? dimension.column.label : dimension.label} · ${isExcluded ? t('list.except', {value}) : value}`,
        href: linkTo({selections: selections.filter((other) => other !== selection)}),
      }
    }),
    ...ranges.map((range) => ({
      label: `${range.column.label} · ${describeRange(range, t, lang)}`,
      href: linkTo({ranges: ranges.filter((other) => other !== range)}),
    })),
    ...(uncounted && source.uncounted
      ? [{label: t(`list.uncounted.${uncounted}`, {what: source.uncounted.label}), href: linkTo({uncounted: null})}]
      : []),
  ]
}

/**
 * Lists what the list is limited to where the reader has chosen nothing, such as the open records. `href` is the list
 * without that limit, or else its filter form.
 */
export function listDefaultFilters<Row>({query, linkTo, request: {t}}: ListView<Row>, filters: readonly ListFilter[]) {
  return filters.flatMap(({name, label, blank, options}) => {
    if (!blank || query[name]) return []
    const widest = options?.find(({value}) => value === 'all' || value === 'with')
    return {
      label: `${t(label)} · ${t(blank)}`,
      href: withQuery(linkTo(), widest ? {[name]: widest.value} : {panel: 'filters'}),
    }
  })
}

/** Says which rows a list has, for a file that leaves Mukda. */
export async function describeConditions<Row>(view: ListView<Row>): Promise<string[]> {
  const filters = await loadOwnFilters(view, true)
  return [...listDefaultFilters(view, filters), ...listActiveFilters(view, filters)].map(({label}) => label)
}
