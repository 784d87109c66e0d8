// Counts, adds up and averages rows by one or two dimensions.
import type {Day} from '#thai'
import {type Arrangement, formatMeasureName, type Measure} from './arrangement.ts'
import {type Dimension, listPeriodsBetween} from './dimensions.ts'
import type {ListSource} from './list.ts'
import {
  getRowGroupKey,
  isKnownGroupKey,
  type ListColumn,
  notApplicable,
  sortDistinctColumnValues,
} from './list-column.ts'
import {isOpenPeriod} from './periods.ts'

/** A sum or an average. `missing` counts the values that it lacks in whole or in part, and `value` is null if it has none. */
export type Figure = {value: number | null; missing: number}

/**
 * The number of records in a group, and a figure for each measure. `isUnknown` marks a group without rows in a period
 * before the records begin.
 */
export type Totals = {count: number; figures: Figure[]; isUnknown?: true}

type RecordKey<Row> = Pick<ListSource<Row>, 'recordIdOf'>

function calculateFigure<Row>(rows: readonly Row[], {column, isAverage}: Measure<Row>, source: RecordKey<Row>): Figure {
  const {recordIdOf} = source
  const byRecord = new Map<string, number>()
  const lacking = new Set<string>()
  let sum = 0
  let known = 0
  let missing = 0
  function add(value: number) {
    sum += value
    known += 1
  }
  for (const row of rows) {
    const value = column.value(row)
    if (value === notApplicable) continue
    const id = recordIdOf?.(row)
    if (typeof value !== 'number' || column.gaps?.of(row).length)
      missing = id === undefined ? missing + 1 : lacking.add(id).size
    if (typeof value !== 'number') continue
    if (id === undefined) add(value)
    else if (column.summedOncePerRecord) byRecord.set(id, Math.max(value, byRecord.get(id) ?? value))
    else byRecord.set(id, value + (byRecord.get(id) ?? 0))
  }
  for (const value of byRecord.values()) add(value)
  if (known === 0) return {value: isAverage || missing > 0 ? null : 0, missing}
  // Money is kept in whole satang. Other figures lose only the noise of binary fractions, unless they are averages.
  const scale = column.kind === 'money' ? 1 : isAverage ? 100 : 1e6
  return {value: Math.round((isAverage ? sum / known : sum) * scale) / scale, missing}
}

export const calculateTotals = <Row>(
  rows: readonly Row[],
  measures: readonly Measure<Row>[],
  source: RecordKey<Row>,
): Totals => ({
  count: source.recordIdOf ? new Set(rows.map(source.recordIdOf)).size : rows.length,
  figures: measures.map((measure) => calculateFigure(rows, measure, source)),
})

/** Says of each part that a column's values lack, how many records lack it. */
export function describeGaps<Row>(rows: readonly Row[], {gaps}: ListColumn<Row>, source: RecordKey<Row>): string[] {
  if (!gaps) return []
  const byGap = new Map<string, Row[]>()
  for (const row of rows) for (const gap of gaps.of(row)) byGap.getOrInsert(gap, []).push(row)
  return [...byGap].map(([gap, own]) => gaps.describe(gap, calculateTotals(own, [], source).count))
}

/** The measures of a table: the chosen one with those beside it, or else the sums that the list always shows. */
export function listTableMeasures<Row>(
  {columns}: ListSource<Row>,
  {measure, countBy}: Arrangement<Row>,
): Measure<Row>[] {
  if (!measure) return columns.filter(({summed}) => summed).map((column) => ({column, isAverage: false}))
  const others = countBy.length > 1 ? [] : columns.filter(({beside}) => beside === formatMeasureName(measure))
  return [measure, ...others.map((column) => ({column, isAverage: column.averagedOnly === true}))]
}

/** A single old record would otherwise bring a line for every period before the records begin. */
const maxUnknownPeriods = 4

/**
 * Lists the periods without rows, because a quarter in which nothing happened is part of the answer. They run over the
 * filtered range up to today, or else from the first row to the last.
 * @param rows at least one row of each period
 */
function listEmptyPeriods<Row>(
  {column, periodOf}: Dimension<Row>,
  rows: readonly Row[],
  {ranges, selections}: Arrangement<Row>,
  {today, completeFrom}: {today: Day; completeFrom: Day | undefined},
): string[] {
  if (!periodOf || selections.some(({dimension}) => dimension.column === column)) return []
  const range = ranges.find((each) => each.column === column && !(each.period && isOpenPeriod(each.period)))
  let first = range?.from ? String(range.from) : null
  let last = range?.to ? String(range.to) : null
  if (last && last > today) last = today
  for (const row of rows) {
    const day = column.value(row)
    if (typeof day !== 'string' || day === '') continue
    if (!first || day < first) first = day
    if (!last || day > last) last = day
  }
  const periods = first && last ? listPeriodsBetween(periodOf, first, last) : []
  const recorded = completeFrom ? periods.filter((key) => key >= periodOf(completeFrom)) : periods
  return !range?.from && periods.length - recorded.length > maxUnknownPeriods ? recorded : periods
}

/** With more values than this across the top, the table is turned if that makes it narrower. */
const maxValuesAcross = 8

/** One side of a table. */
export type Axis<Row> = {dimension: Dimension<Row>; keys: string[]}

export type Summary<Row> = {
  measures: Measure<Row>[]
  /** In the order of `countBy`. */
  axes: Axis<Row>[]
  down: Axis<Row>
  across: Axis<Row> | null
  /** Returns the totals of the rows with these keys, which are in the order of `countBy`. Null stands for all keys. */
  totalsAt(first: string | null, second?: string | null): Totals
  /** Returns the totals of a cell as the table is laid out. */
  cellAt(down: string | null, across?: string | null): Totals
}

/** Totals are calculated from the rows and not added up from the cells, because one record can be in several cells. */
export function summarise<Row>(
  source: ListSource<Row>,
  rows: readonly Row[],
  arrangement: Arrangement<Row>,
  today: Day,
): Summary<Row> | null {
  const {completeFrom} = source
  const measures = listTableMeasures(source, arrangement)
  const groupBy = (some: readonly Row[], dimension: Dimension<Row>) =>
    Map.groupBy(some, (row) => getRowGroupKey(dimension, row))

  const axes = arrangement.countBy.map((dimension) => {
    const groups = groupBy(rows, dimension)
    const totals = new Map(groups.entries().map(([key, own]) => [key, calculateTotals(own, measures, source)]))
    const samples = [...groups.values()].flatMap(([row]) => row ?? [])
    const known = [
      ...groups.keys().filter(isKnownGroupKey),
      ...listEmptyPeriods(dimension, samples, arrangement, {today, completeFrom}),
    ]
    const keys = dimension.periodOf ? [...new Set(known)].sort() : sortDistinctColumnValues(dimension, known)
    const size = (key: string) =>
      (arrangement.measure ? totals.get(key)?.figures[0]?.value : totals.get(key)?.count) ?? Number.MIN_SAFE_INTEGER
    // Values without an order of their own, such as agencies, are listed with the largest group first.
    if (!dimension.kind && !dimension.order && !dimension.periodOf) keys.sort((one, other) => size(other) - size(one))
    return {dimension, groups, totals, keys: [...keys, ...groups.keys().filter((key) => !isKnownGroupKey(key))]}
  })
  const [first, second = null] = axes
  if (!first) return null

  const total = calculateTotals(rows, measures, source)
  const nothing = calculateTotals([], measures, source)
  const subgroups = new Map<string, Map<string, Row[]>>()
  const calculateAt = (firstKey: string | null, secondKey: string | null): Totals => {
    if (firstKey === null) return secondKey === null ? total : (second?.totals.get(secondKey) ?? nothing)
    if (secondKey === null || !second) return first.totals.get(firstKey) ?? nothing
    const own = subgroups
      .getOrInsertComputed(firstKey, () => groupBy(first.groups.get(firstKey) ?? [], second.dimension))
      .get(secondKey)
    return own ? calculateTotals(own, measures, source) : nothing
  }
  const firstPeriods = axes.map(({dimension}) => completeFrom && dimension.periodOf?.(completeFrom))
  const isBeforeRecords = (key: string | null, index: number) =>
    key !== null && isKnownGroupKey(key) && key < (firstPeriods[index] ?? '')
  const isAllBeforeRecords =
    completeFrom !== undefined &&
    (arrangement.ranges.some(({column, to}) => column.kind === 'day' && to !== null && String(to) < completeFrom) ||
      arrangement.selections.some(
        ({dimension: {periodOf}, key, isExcluded}) =>
          periodOf && !isExcluded && isKnownGroupKey(key) && key < periodOf(completeFrom),
      ))
  const unknown: Totals = {count: 0, figures: measures.map(() => ({value: null, missing: 0})), isUnknown: true}
  const totalsAt: Summary<Row>['totalsAt'] = (firstKey, secondKey = null) => {
    const totals = calculateAt(firstKey, secondKey)
    return totals.count === 0 && (isAllBeforeRecords || [firstKey, secondKey].some(isBeforeRecords)) ? unknown : totals
  }
  if (second && second.keys.length > Math.max(maxValuesAcross, first.keys.length))
    return {
      measures,
      axes,
      down: second,
      across: first,
      totalsAt,
      cellAt: (down, across = null) => totalsAt(across, down),
    }
  return {measures, axes, down: first, across: second, totalsAt, cellAt: totalsAt}
}
