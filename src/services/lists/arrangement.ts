// An arrangement is what a reader has chosen for a list: order, groups, figure, columns and filters by column. It is
// kept in the address, as in `?countBy=agency,dueOn:quarter&measure=sum:owed&is.severity=high&in.dueOn=thisFiscalYear`.
import type {Translate} from '#core'
import {invalid, type Message, type Problem} from '#lib'
import {arabicDigits, cleanText, type Day, type Lang, readBaht, readThaiDate, stripThousandsSeparators} from '#thai'
import {buildFilterProblem} from '#web/fields'
import {type Dimension, findDimension} from './dimensions.ts'
import {applyFilterFormFields} from './filter-fields.ts'
import type {ListQuery} from './list.ts'
import {isQuantity, type ListColumn, toPlainNumber} from './list-column.ts'
import {isPeriod, type Period, resolvePeriod} from './periods.ts'

/** Keeps the rows of one group, or with `isExcluded` all others. */
export type Selection<Row> = {dimension: Dimension<Row>; key: string; isExcluded?: boolean}

/** Limits a column of dates or quantities. Both ends are included. A `period` has set them. */
export type Range<Row> = {
  column: ListColumn<Row>
  from: string | number | null
  to: string | number | null
  period: Period | null
}

export type Measure<Row> = {column: ListColumn<Row>; isAverage: boolean}

export type Arrangement<Row> = {
  sort: {column: ListColumn<Row>; isDescending: boolean} | null
  countBy: Dimension<Row>[]
  measure: Measure<Row> | null
  selections: Selection<Row>[]
  ranges: Range<Row>[]
  /** The columns that the reader has chosen in place of the usual ones. */
  columns: string[] | null
  /** Whether drafts and the like are included. Without a choice, they are listed but not counted. */
  uncounted: 'with' | 'without' | null
}

export type ArrangementContext = {t: Translate; lang: Lang; today: Day}

export const maxDimensions = 2

const filterParameter = /^(is|not|from|to|in)\.(.+)$/

export const isColumnFilterParameter = (name: string): boolean => filterParameter.test(name)

/** Lists the columns that an address filters by, also through the fields of the filter form. */
export const listFilteredColumnNames = (query: ListQuery): string[] =>
  Object.entries(applyFilterFormFields(query, [])).flatMap(
    ([parameter, value]) => (value && filterParameter.exec(parameter)?.[2]?.split(':')[0]) || [],
  )

/**
 * Whether an address limits one of these columns to a range or a period. A selected group does not count, because a
 * table's cell must open the rows that it has counted.
 */
export const hasColumnRange = (query: ListQuery, columnNames: readonly string[]): boolean =>
  listFilteredColumnNames(
    Object.fromEntries(Object.entries(query).filter(([parameter]) => !/^(is|not)\./.test(parameter))),
  ).some((name) => columnNames.includes(name))

export const isArrangementParameter = (name: string): boolean =>
  ['sort', 'countBy', 'measure', 'columns', 'uncounted'].includes(name) || isColumnFilterParameter(name)

export const formatMeasureName = <Row>({column, isAverage}: Measure<Row>) =>
  `${isAverage ? 'avg' : 'sum'}:${column.name}`

export const listMeasures = <Row>(columns: readonly ListColumn<Row>[]): Measure<Row>[] =>
  columns
    .filter(isQuantity)
    .flatMap((column) => [...(column.averagedOnly ? [] : [{column, isAverage: false}]), {column, isAverage: true}])

/** A value of a closed list can also be named by its label. */
const resolveKey = <Row>({order = [], valueLabel}: Dimension<Row>, typed: string): string =>
  (!order.includes(typed) && order.find((key) => valueLabel?.(key) === typed)) || typed

function readRangeEnd<Row>({kind}: ListColumn<Row>, typed: string): {value: string | number} | {problem: Message} {
  const text = typed.slice(0, 100)
  if (kind === 'day') {
    const read = readThaiDate(text)
    return read.ok ? {value: read.day} : read
  }
  if (kind === 'money') {
    const read = readBaht(text, {zero: true})
    return read.ok ? {value: read.satang ?? 0} : read
  }
  const digits = stripThousandsSeparators(arabicDigits(cleanText(text)))
  return /^-?\d{1,15}(\.\d{1,6})?$/.test(digits) ? {value: Number(digits)} : {problem: {key: 'list.notANumber'}}
}

function parseRange<Row>(query: ListQuery, column: ListColumn<Row>, today: Day, problems: Problem[]): Range<Row>[] {
  const period = query[`in.${column.name}`]
  if (period && isPeriod(period)) return [{column, period, ...resolvePeriod(period, today)}]
  function readEnd(end: 'from' | 'to') {
    const field = `${end}.${column.name}`
    const read = query[field]?.trim() ? readRangeEnd(column, query[field]) : {value: null}
    if ('value' in read) return read.value
    problems.push({field, message: read.problem})
    return null
  }
  const from = readEnd('from')
  const to = readEnd('to')
  if (from !== null && to !== null && to < from) {
    const key = column.kind === 'day' ? 'list.endsBeforeStart' : 'list.endsBelowStart'
    problems.push({field: `to.${column.name}`, message: {key}})
  }
  return from === null && to === null ? [] : [{column, from, to, period: null}]
}

/**
 * Reads an arrangement from an address. An order or a column that the reader lacks is ignored. A filter, group or figure
 * that he lacks is refused, because the answer would be to another question.
 * @returns with the problems of typed dates and numbers, for which the filter form has fields
 * @throws Refusal invalid
 */
export function parseArrangement<Row>(
  query: ListQuery,
  columns: readonly ListColumn<Row>[],
  context: ArrangementContext,
  isGrouped = true,
): {arrangement: Arrangement<Row>; problems: Problem[]} {
  const {sort = '', countBy = '', measure = '', columns: chosen = '', uncounted} = query
  const unknown: string[] = []
  const selections: Selection<Row>[] = []
  const ranged = new Set<ListColumn<Row>>()
  for (const [parameter, key] of Object.entries(query)) {
    const [, operator, name = ''] = (key && filterParameter.exec(parameter)) || []
    if (!operator) continue
    if (operator === 'is' || operator === 'not') {
      const dimension = findDimension(columns, name, context)
      if (dimension) selections.push({dimension, key: resolveKey(dimension, key), isExcluded: operator === 'not'})
      else unknown.push(parameter)
      continue
    }
    const column = columns.find((each) => each.name === name)
    const fits =
      operator === 'in'
        ? column?.kind === 'day' && isPeriod(key)
        : column?.kind === 'day' || (column && isQuantity(column))
    if (column && fits) ranged.add(column)
    else unknown.push(parameter)
  }
  const problems: Problem[] = []
  const ranges = [...ranged].flatMap((column) => parseRange(query, column, context.today, problems))

  const names = [...new Set(countBy.split(','))].filter(Boolean).slice(0, maxDimensions)
  const dimensions = isGrouped ? names.flatMap((name) => findDimension(columns, name, context) ?? []) : []
  if (dimensions.length < names.length) unknown.push('countBy')
  const measured =
    measure && isGrouped ? listMeasures(columns).find((each) => formatMeasureName(each) === measure) : null
  if (measure && !measured) unknown.push('measure')
  if (unknown.length > 0) throw invalid([...unknown.map(buildFilterProblem), ...problems])

  const sorted = sort ? columns.find(({name}) => name === sort.replace(/^-/, '')) : null
  const known = chosen ? [...new Set(chosen.split(','))].filter((name) => columns.some((it) => it.name === name)) : []
  const arrangement: Arrangement<Row> = {
    sort: sorted ? {column: sorted, isDescending: sort.startsWith('-')} : null,
    countBy: dimensions,
    measure: measured ?? null,
    selections,
    ranges,
    columns: known.length > 0 ? known : null,
    uncounted: uncounted === 'with' || uncounted === 'without' ? uncounted : null,
  }
  return {arrangement, problems}
}

export function toRangeParameters<Row>({column, period, ...ends}: Range<Row>): [string, string][] {
  if (period) return [[`in.${column.name}`, period]]
  return (['from', 'to'] as const).flatMap((end): [string, string][] => {
    const value = ends[end]
    if (value === null) return []
    return [[`${end}.${column.name}`, String(typeof value === 'number' ? toPlainNumber(column, value) : value)]]
  })
}

export function toArrangementParameters<Row>(arrangement: Arrangement<Row>): [string, string][] {
  const {sort, countBy, measure, selections, ranges, columns, uncounted} = arrangement
  const parameters = selections.map(({dimension, key, isExcluded}): [string, string] => [
    `${isExcluded ? 'not' : 'is'}.${dimension.name}`,
    key,
  ])
  parameters.push(...ranges.flatMap(toRangeParameters))
  if (uncounted) parameters.push(['uncounted', uncounted])
  if (columns) parameters.push(['columns', columns.join(',')])
  if (sort) parameters.push(['sort', `${sort.isDescending ? '-' : ''}${sort.column.name}`])
  if (measure) parameters.push(['measure', formatMeasureName(measure)])
  if (countBy.length > 0) parameters.push(['countBy', countBy.map(({name}) => name).join(',')])
  return parameters
}

/** Lists the columns that decide which rows there are and in which order or groups. */
export const listArrangedColumns = <Row>({sort, countBy, measure, selections, ranges}: Arrangement<Row>) => [
  ...new Set(
    [...(sort ? [sort] : []), ...countBy, ...(measure ? [measure] : []), ...ranges]
      .concat(selections.map(({dimension}) => dimension))
      .map(({column}) => column),
  ),
]

/** Returns the selections that lead to the rows of one group. A null key stands for all groups. */
export const selectGroup = <Row>(selections: Selection<Row>[], dimension: Dimension<Row>, key: string | null) =>
  key === null
    ? selections
    : [...selections.filter((other) => other.isExcluded || other.dimension.name !== dimension.name), {dimension, key}]
