import type {Translate} from '#core'
import {sum} from '#lib'
import {type Day, daysBetween, fullName} from '#thai'
import {type Filtered, pageHead, withQuery} from '#web'
import {bars} from '#web/charts'
import {writePlace} from '../day-place.ts'
import {levelName, officialPath, officialsPath, personnelTypes, postName} from '../official/official.ts'
import {orderPath, writtenOrder} from '../order/order.ts'
import {levelsOf, positionLevels, positionTypes} from '../position/position-level.ts'
import {type Directory, unitFilter} from '../unit/unit-directory.ts'
import {noticePath} from './notice.paper.ts'
import {breakdowns, fieldsOf, type RetirementFilter, retirementsPath, yearOfLeaving} from './retirement-filter.ts'
import type {ordersToLeave, Retirement, retirementCounts} from './retirements.store.ts'

/**
 * The number of people who retire in each year, in total and by staff category, level or unit. `thing` is the category,
 * level or unit of a row.
 */
type YearsTable = {
  years: {year: number; count: number}[]
  rows: {thing: string | null; counts: number[]; total: number}[]
}

/**
 * Sums the retirement counts into a table with one column per fiscal year and one row per breakdown value. Rows follow
 * `order`, with unknown values last.
 */
function yearsTable(
  counted: readonly {retiresOn: Day; thing: string | null; count: number}[],
  years: readonly number[],
  order: readonly string[],
): YearsTable {
  const rows = new Map<string | null, number[]>()
  for (const {retiresOn, thing, count} of counted) {
    const counts = rows.get(thing) ?? years.map(() => 0)
    const at = years.indexOf(yearOfLeaving(retiresOn))
    if (at >= 0) counts[at] = (counts[at] ?? 0) + count
    rows.set(thing, counts)
  }
  const places = new Map(order.map((thing, at) => [thing, at]))
  const placeOf = (thing: string | null) => (thing === null ? order.length : (places.get(thing) ?? order.length - 0.5))
  return {
    years: years.map((year, at) => ({year, count: sum([...rows.values()].map((counts) => counts[at] ?? 0))})),
    rows: [...rows]
      .sort(([one], [other]) => placeOf(one) - placeOf(other))
      .map(([thing, counts]) => ({thing, counts, total: sum(counts)})),
  }
}

type RetirementsRead = {
  rows: Retirement[]
  count: number
  counted: Awaited<ReturnType<typeof retirementCounts>>
  filter: RetirementFilter
  years: readonly number[]
  directory: Directory
  today: Day
  later: boolean
  /** Whether the user may export any of the listed officials. */
  exports: boolean
  /** Whether the reader may print the notice of a year. */
  announces: boolean
  /** Whether the user may see only their own retirement date, in which case the figures do not describe their unit. */
  isOwnOnly: boolean
}

type Shown = Pick<RetirementsRead, 'counted' | 'filter' | 'years' | 'directory'>

const orderOf = ({filter, directory}: Shown): readonly string[] => {
  if (filter.by === 'unit') return [...directory.keys()]
  if (filter.by === 'kind') return personnelTypes
  return positionTypes.flatMap((type) => levelsOf[type].map((level) => `${type} ${level}`))
}

/** The table of years for the page and the print page. */
function yearsShown(read: Shown, t: Translate) {
  const {filter, directory} = read
  const table: YearsTable = yearsTable(read.counted, read.years, orderOf(read))
  const most = Math.max(1, ...table.years.map(({count}) => count))
  const isInRange = (year: number) => year >= filter.from && year <= filter.to
  const named = (thing: string | null): string => {
    if (thing === null) return t(`personnel.retirement.unknown.${filter.by}`)
    if (filter.by === 'unit') return directory.get(thing)?.label ?? t('personnel.retirement.unknown.unit')
    if (filter.by === 'kind') return thing
    const [type = '', level = ''] = thing.split(' ')
    return levelName(type, level) || thing
  }
  return {
    most,
    bars: bars(
      t('personnel.retirement.ahead'),
      table.years.map(({year, count}) => ({
        label: String(year),
        count,
        href: yearHref(read, year),
        shade: isInRange(year) ? 'strong' : 'pale',
      })),
      t,
    ),
    years: table.years.map(({year, count}) => ({
      year,
      short: String(year).slice(-2),
      count,
      label: t('personnel.retirement.year', {year}),
      href: yearHref(read, year),
      inRange: isInRange(year),
    })),
    rows: table.rows.map(({thing, counts, total}) => ({name: named(thing), counts, total})),
    total: sum(table.years.map(({count}) => count)),
  }
}

const yearHref = ({filter, years}: Shown, year: number): string =>
  withQuery(retirementsPath, fieldsOf({...filter, from: year, to: year}, years))

function rowShown(row: Retirement, {directory, today}: {directory: Directory; today: Day}, t: Translate) {
  return {
    id: row.id,
    href: officialPath(row.id),
    name: fullName(row),
    positionNumber: row.positionNumber,
    position: row.positionTitle,
    level: levelName(row.positionType, row.positionLevel),
    unit: directory.get(row.unitId)?.label ?? '',
    personnelType: row.personnelType,
    retiresOn: row.retiresOn,
    left: leftOf(today, row.retiresOn, t),
  }
}

/** The departure orders of the people on this page, and how many people in the whole list have such an order. */
type Ordered = {orders: Awaited<ReturnType<typeof ordersToLeave>>; count: number}

function orderShown({id}: Retirement, ordered: Ordered | null, t: Translate) {
  const order = ordered?.orders.get(id)
  return order ? {href: orderPath(order.id), label: writtenOrder(order) ?? t(`order.state.${order.state}`)} : null
}

const sentenceOf = ({count, filter, isOwnOnly}: RetirementsRead, t: Translate): string =>
  isOwnOnly
    ? t('personnel.retirement.ownOnly')
    : t('personnel.retirement.sentence', {count, range: rangeText(filter, t)})

export function retirementsPage(read: RetirementsRead, ordered: Ordered | null, t: Translate) {
  const {rows, count, filter, years, directory, later, exports, announces} = read
  const title = t('personnel.retirement.many')
  const last = rows.at(-1)
  const fields = fieldsOf(filter, years)
  const narrowed = fieldsOf(filter, years, ['by'])
  const chip = (names: string[], label: string) => ({
    label,
    href: withQuery(retirementsPath, fieldsOf(without(filter, years, names), years)),
  })
  const isAll = filter.from === years[0] && filter.to === years.at(-1)
  const chips = [
    ...(isAll ? [] : [chip(['from', 'to'], rangeText(filter, t))]),
    ...(filter.unit ? [chip(['unit'], directory.get(filter.unit)?.label ?? filter.unit)] : []),
    ...Object.entries(filter.only).map(([name, value]) => chip([name], value)),
  ]
  return {
    ...pageHead(title, {label: t('personnel.official.list.title'), href: officialsPath}),
    sentence: sentenceOf(read, t),
    chart: yearsShown(read, t),
    tabs: breakdowns.map((by) => ({
      label: t(`personnel.retirement.by.${by}`),
      href: withQuery(retirementsPath, fieldsOf({...filter, by}, years)),
      current: by === filter.by,
    })),
    filters: {href: withQuery(`${retirementsPath}/filters`, fields), count: chips.length},
    chips,
    clear: retirementsPath,
    print: withQuery(`${retirementsPath}/print`, fields),
    notice: announces
      ? {
          label: t('personnel.retirement.notice', {year: filter.from}),
          href: withQuery(noticePath, [['year', String(filter.from)]]),
        }
      : null,
    export: exports ? {href: withQuery(`${retirementsPath}/export.xlsx`, narrowed), count: null} : null,
    ordered:
      ordered && count > 0
        ? t('personnel.retirement.ordered', {some: ordered.count, others: count - ordered.count})
        : null,
    items: rows.map((row) => ({...rowShown(row, read, t), order: orderShown(row, ordered, t)})),
    next:
      later && last
        ? withQuery(retirementsPath, [...fields, ['after', writePlace({...last, day: last.retiresOn ?? ''})]])
        : null,
    total: count,
    empty:
      rows.length > 0
        ? null
        : {
            why: t('personnel.retirement.none', {range: rangeText(filter, t)}),
            todo: null,
            action: chips.length > 0 ? {label: t('list.clear'), href: retirementsPath} : null,
          },
  }
}

/** Returns the filter with the named fields reset. */
function without(filter: RetirementFilter, years: readonly number[], names: readonly string[]): RetirementFilter {
  const only = Object.fromEntries(Object.entries(filter.only).filter(([name]) => !names.includes(name)))
  const [from, to] = names.includes('from') ? [years[0] ?? 0, years.at(-1) ?? 0] : [filter.from, filter.to]
  return {...filter, from, to, unit: names.includes('unit') ? '' : filter.unit, only}
}

const rangeText = ({from, to}: RetirementFilter, t: Translate): string =>
  from === to ? t('personnel.retirement.oneYear', {year: from}) : t('personnel.retirement.range', {from, to})

export function retirementsDocument(read: RetirementsRead, t: Translate) {
  const {filter, years, directory, rows} = read
  const of = [directory.get(filter.unit)?.label, ...Object.values(filter.only)].filter(Boolean).join(' ')
  return {
    title: t('personnel.retirement.many'),
    crumbs: [],
    of,
    sentence: sentenceOf(read, t),
    chart: yearsShown(read, t),
    ahead: t('personnel.retirement.aheadOf', {from: years[0] ?? 0, to: years.at(-1) ?? 0}),
    by: t(`personnel.retirement.by.${filter.by}`),
    items: rows.map((row, at) => ({...rowShown(row, read, t), post: postName(row), place: at + 1})),
    cut: read.later ? t('personnel.retirement.cut', {count: rows.length}) : null,
    back: withQuery(retirementsPath, fieldsOf(filter, years)),
  }
}

export const retirementFilters = (directory: Directory, years: readonly number[], t: Translate): Filtered[] => {
  const chosen = (values: readonly string[]) => values.map((value) => ({value, label: value}))
  const ofYears = years.map((year) => ({value: String(year), label: t('personnel.retirement.oneYear', {year})}))
  return [
    {name: 'from', label: 'personnel.retirement.from', options: ofYears},
    {name: 'to', label: 'personnel.retirement.to', options: ofYears},
    unitFilter(directory),
    {name: 'kind', label: 'personnel.official.personnelType', options: chosen(personnelTypes)},
    {name: 'type', label: 'personnel.official.positionType', options: chosen(positionTypes)},
    {name: 'level', label: 'personnel.official.positionLevel', options: chosen(positionLevels)},
  ]
}

function leftOf(today: Day, retiresOn: Day | null, t: Translate): string {
  const days = retiresOn === null ? 0 : daysBetween(today, retiresOn)
  return days > 0 ? t('personnel.retirement.left', {count: days}) : t('personnel.retirement.passed')
}
