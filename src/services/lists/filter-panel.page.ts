// The one filter control of a list (`lists/_filters`): its own filters, its columns' values, a period, a range of a
// quantity, and the choice of columns.
import type {Problem} from '#lib'
import {formatDay, isDay} from '#thai'
import {type FieldDefinition, formModel, type Option} from '#web'
import {toArrangementParameters, toRangeParameters} from './arrangement.ts'
import {type Dimension, listColumnDimensions} from './dimensions.ts'
import {columnFieldPrefix, dateFields, periodFieldPrefix, quantityFields, typedEnds} from './filter-fields.ts'
import type {ListFilter} from './list.ts'
import {
  formatGroupHeading,
  getRowGroupKey,
  isKnownGroupKey,
  isQuantity,
  type ListColumn,
  sortDistinctColumnValues,
} from './list-column.ts'
import {type ListView, pickColumns} from './list-view.ts'
import {periodNames, resolvePeriodEnd} from './periods.ts'

const columnOptions = <Row>(columns: readonly ListColumn<Row>[]): Option[] =>
  columns.map(({name, label}) => ({value: name, label}))

/** Builds a choice for each column of texts. A list that pages in the database offers only the values of `order`. */
async function buildValueFields<Row>(view: ListView<Row>, filters: readonly ListFilter[]): Promise<FieldDefinition[]> {
  const {source, request, query} = view
  const dimensions = (source.readAll ? source.columns : [])
    .filter(({kind}) => !kind)
    .flatMap((column) => listColumnDimensions(column, request))
    .filter(({name, order}) => !filters.some((filter) => filter.name === name) && (!source.readPage || order?.length))
  const columnNames = [...new Set(dimensions.map(({column}) => column.name))]
  const rows = source.readPage || columnNames.length === 0 ? null : await source.readAll?.(columnNames)
  if (rows) await source.recordRead?.({rows, columnNames})
  function listKeys(dimension: Dimension<Row>): string[] {
    const found = rows?.map((row) => getRowGroupKey(dimension, row)) ?? dimension.order ?? []
    const keys = [...new Set(found).add(query[`is.${dimension.name}`] ?? '')].filter(Boolean)
    return [
      ...sortDistinctColumnValues(dimension, keys.filter(isKnownGroupKey)),
      ...keys.filter((key) => !isKnownGroupKey(key)),
    ]
  }
  return dimensions.flatMap((dimension): FieldDefinition[] => {
    const name = `is.${dimension.name}`
    const options = listKeys(dimension).map((key) => ({
      value: key,
      label: formatGroupHeading(dimension, key, request.t),
    }))
    if (options.length < 2 && !query[name]) return []
    return [
      {name, kind: 'select', label: 'list.labelled', values: {label: dimension.label}, options, blank: 'list.all'},
    ]
  })
}

/** Builds the fields of one range. They edit the range with an error, or else the first. Other ranges stay as they are. */
function buildRangeRow<Row>(view: ListView<Row>, isDate: boolean) {
  const {source, arrangement, problems, query} = view
  const {t, lang} = view.request
  const fits = (column: ListColumn<Row>) => (isDate ? column.kind === 'day' : isQuantity(column))
  const columns = source.readAll ? [...new Set([...view.shown, ...source.columns])].filter(fits) : []
  const problemsOf = ({name}: ListColumn<Row>) =>
    problems.filter(({field}) => [`from.${name}`, `to.${name}`].includes(field))
  const column =
    columns.find((each) => problemsOf(each).length > 0) ??
    arrangement.ranges.find((it) => fits(it.column))?.column ??
    columns[0]
  if (!column) return null
  const names = isDate ? dateFields : quantityFields
  const range = arrangement.ranges.find((each) => each.column === column)
  const typedEnd = (end: 'from' | 'to') => {
    const day = isDate && !range?.period && range?.[end]
    return day ? formatDay(String(day), lang, 'numeric') : query[`${end}.${column.name}`]
  }
  const ends = (['from', 'to'] as const).map(
    (end): FieldDefinition => ({
      name: names[end],
      kind: isDate ? 'date' : 'number',
      label: `list.${isDate ? 'date' : 'quantity'}.${end}`,
      ...(isDate && {shownIf: {field: dateFields.period, is: [typedEnds]}}),
    }),
  )
  const periods = [typedEnds, ...periodNames].map((value) => ({value, label: t(`list.period.${value}`)}))
  const hasEnds = Boolean(typedEnd('from') || typedEnd('to'))
  const fields: FieldDefinition[] = [
    {
      name: names.column,
      kind: 'select',
      label: `list.${isDate ? 'date' : 'quantity'}.column`,
      options: columnOptions(columns),
      blank: null,
    },
    ...(isDate
      ? [
          {
            name: dateFields.period,
            kind: 'select',
            label: 'list.date.period',
            options: periods,
            blank: 'list.all',
          } as const,
        ]
      : []),
    ...ends,
  ]
  return {
    fields,
    values: {
      [names.column]: column.name,
      ...(isDate && {[dateFields.period]: range?.period ?? (hasEnds ? typedEnds : '')}),
      [names.from]: typedEnd('from'),
      [names.to]: typedEnd('to'),
    },
    problems: problemsOf(column).map((problem) => ({
      ...problem,
      field: problem.field.startsWith('to.') ? names.to : names.from,
    })),
    edited: range ? toRangeParameters(range).map(([name]) => name) : [],
  }
}

/** Offers the choice of columns only if the list has more than it shows. */
function listColumnChoices<Row>({source, arrangement}: ListView<Row>) {
  const [first, ...usual] = pickColumns(source.columns, source.shown)
  if (!source.readAll || usual.length + 1 === source.columns.length) return []
  const chosen = arrangement.columns ? pickColumns(source.columns, arrangement.columns) : usual
  return [...new Set([...chosen, ...source.columns])]
    .filter((column) => column !== first)
    .map((column) => ({name: columnFieldPrefix + column.name, label: column.label, isChecked: chosen.includes(column)}))
}

/** Returns the values of the form, with the dates of the list's own filters as people type them. */
function formatOwnDates<Row>({query, request: {today, lang}}: ListView<Row>, filters: readonly ListFilter[]) {
  const format = (text = '') =>
    isDay(text) ? formatDay(text, lang, 'numeric') : (resolvePeriodEnd(text, today, lang) ?? text)
  const dates = filters.filter(({kind}) => kind === 'date').map(({name}) => [name, format(query[name])])
  return {...query, ...Object.fromEntries(dates)}
}

/** Lists hidden fields that keep a relative date, such as the end of last fiscal year, while its date field is unchanged. */
const listPeriodFields = <Row>({query, request: {today, lang}}: ListView<Row>, filters: readonly ListFilter[]) =>
  filters.flatMap(({name, kind}) => {
    const date = kind === 'date' && resolvePeriodEnd(query[name], today, lang)
    return date ? [[periodFieldPrefix + name, `${query[name]} ${date}`] as const] : []
  })

export const hasFilterPanel = <Row>({source}: ListView<Row>): boolean =>
  Boolean(source.filters || (source.readAll && source.columns.some(({kind, sortOnly}) => kind || !sortOnly)))

export async function buildFilterForm<Row>(view: ListView<Row>, filters: readonly ListFilter[]) {
  const {path, ownParameters, arrangement} = view
  const {t} = view.request
  const own = filters.map((filter): FieldDefinition => ({kind: 'select', blank: 'list.all', ...filter}))
  const choices = [...own, ...(await buildValueFields(view, filters))]
  const ranges = [buildRangeRow(view, true), buildRangeRow(view, false)].filter((row) => row !== null)
  const columns = listColumnChoices(view)
  const edited = [
    ...choices.map(({name}) => name),
    ...ranges.flatMap((row) => row.edited),
    ...(columns.length > 0 ? ['columns'] : []),
  ]
  const toModels = (fields: FieldDefinition[], {values, problems}: {values: object; problems: Problem[]}) =>
    formModel({fields, submission: null}, {...values}, problems, t).list.map((field) => ({
      ...field,
      help: null,
      describedBy: field.error ? `${field.id}-error` : '',
      // A short list of periods or columns is quicker to pick from than to search.
      searchable: field.searchable && choices.some(({name}) => name === field.name),
    }))
  return {
    action: path,
    keep: [...ownParameters, ...toArrangementParameters(arrangement), ...listPeriodFields(view, filters)]
      .filter(([name]) => !edited.includes(name))
      .map(([name, value]) => ({name, value})),
    groups: [
      choices.length > 0 && toModels(choices, {values: formatOwnDates(view, filters), problems: view.problems}),
      ...ranges.map((row) => toModels(row.fields, row)),
    ].filter(Boolean),
    columns,
  }
}
