// A list as one reader has asked for it: its arrangement, its columns, its links, and the reading of its rows.
import {type Caller, type Deps, translator} from '#core'
import {notFound} from '#lib'
import {buildNormalisedSearchText, type Lang, listSearchKeys} from '#thai'
import {withQuery} from '#web'
import {
  type Arrangement,
  isArrangementParameter,
  listArrangedColumns,
  parseArrangement,
  toArrangementParameters,
} from './arrangement.ts'
import {readCellData} from './cells.ts'
import {applyFilterFormFields} from './filter-fields.ts'
import type {List, ListQuery, ListRequest, OpenedList} from './list.ts'
import type {ListColumn} from './list-column.ts'
import {openListSource} from './open-source.ts'
import {withRecordsBegin} from './records-begin.ts'
import {selectRows, sortRows} from './select-rows.ts'
import {listTableMeasures} from './summary.ts'

/** The parameters that say where a page begins. `skip` belongs to rows that were read into memory. */
export const pagingParameters = ['after', 'before', 'from', 'skip']

/** The parameters that concern one request, and that no link of the page repeats. */
const passingParameters = [...pagingParameters, 'panel', 'print', 'report', 'chart']

export const buildListRequest = (
  deps: Deps,
  caller: Caller,
  {query, lang, purpose}: {query: ListQuery; lang: Lang; purpose: ListRequest['purpose']},
): ListRequest => ({
  deps,
  caller,
  actor: caller.actor,
  ability: caller.ability,
  lang,
  t: translator(lang),
  today: deps.clock.today(),
  query,
  purpose,
})

export function requireListAllowed(list: List, {ability, actor}: Pick<Caller, 'ability' | 'actor'>): void {
  if (!list.allows(ability, actor)) throw notFound()
}

export const pickColumns = <Row>(columns: readonly ListColumn<Row>[], names: readonly string[] | undefined) =>
  names ? names.flatMap((name) => columns.find((column) => column.name === name) ?? []) : columns

/** The first column always stays. A column that orders or limits the rows is added, to show why each row is there. */
function listShownColumns<Row>(source: OpenedList<Row>, {sort, measure, ranges, columns}: Arrangement<Row>) {
  const usual = pickColumns(source.columns, source.shown)
  const chosen = columns ? [...usual.slice(0, 1), ...pickColumns(source.columns, columns)] : usual
  const arranged = [...(sort ? [sort] : []), ...(measure ? [measure] : []), ...ranges].map(({column}) => column)
  return [...new Set([...chosen, ...arranged])]
}

export type ListView<Row> = Awaited<ReturnType<typeof openListView<Row>>>

/**
 * Opens a list for a reader who may see it.
 * @param path the list's address, with the values of its parameters
 * @throws Refusal invalid
 */
export async function openListView<Row>(list: List<Row>, request: ListRequest, path: string, parent?: unknown) {
  const source = await openListSource(list, request, parent)
  const typed = applyFilterFormFields(request.query, pickColumns(source.columns, source.shown))
  const query = source.implied ? {...typed, ...source.implied} : typed
  const arrangeable = source.readAll ? source.columns : []
  const {arrangement, problems} = parseArrangement(query, arrangeable, request, list.isGrouped)
  const ownParameters = Object.entries(query).filter(
    ([name, value]) => value !== '' && !isArrangementParameter(name) && !passingParameters.includes(name),
  )
  const ownAddress = withQuery(path, ownParameters)
  return {
    list,
    request,
    source: await withRecordsBegin(list, source, arrangement, request),
    path,
    /** The parameters of the address, with the fields of the filter form resolved. */
    query,
    title: source.title ?? request.t(list.title),
    arrangement,
    problems: [...(source.problems ?? []), ...problems],
    ownParameters,
    shown: listShownColumns(source, arrangement),
    /** The words to find in the rows' texts, unless the list searches by itself. */
    searched: source.search && !source.search.isOwn ? (query.q?.trim().slice(0, 200) ?? '') : '',
    /** Returns the address of the list's first page with part of the arrangement changed. */
    linkTo: (change: Partial<Arrangement<Row>> = {}) =>
      withQuery(ownAddress, toArrangementParameters({...arrangement, ...change})),
  }
}

/** Whether the reader has asked for something that `readPage` cannot give. */
export const needsAllRows = <Row>({source, arrangement, searched}: ListView<Row>): boolean =>
  !source.readPage ||
  searched !== '' ||
  arrangement.uncounted === 'without' ||
  listArrangedColumns(arrangement).length > 0

/** Returns the rule for the rows that totals leave out, unless the reader has asked for such rows. */
function findUncountedRule<Row>({source: {uncounted}, arrangement, query}: ListView<Row>) {
  if (!uncounted || arrangement.uncounted === 'with') return null
  if (arrangement.uncounted === 'without') return uncounted
  const asksForState = [
    ...arrangement.countBy,
    ...arrangement.selections.flatMap((it) => (it.isExcluded ? [] : it.dimension)),
  ]
  const hasOwnFilter = query[uncounted.column] && query[uncounted.column] !== 'all'
  return hasOwnFilter || asksForState.some(({column}) => column.name === uncounted.column) ? null : uncounted
}

function searchRows<Row>(rows: readonly Row[], columns: readonly ListColumn<Row>[], searched: string) {
  const words = listSearchKeys(searched)
  return rows.filter((row) => {
    const text = buildNormalisedSearchText(columns.map((column) => readCellData(column, row) ?? '').join(' '))
    return words.every((word) => text.includes(word))
  })
}

/**
 * Reads all rows that the arrangement selects, in its order. `counted` are those that tables and totals take, and
 * `columnNames` the columns whose data was read.
 * @param written the columns that will be shown or exported
 */
export async function readArrangedRows<Row>(view: ListView<Row>, written: readonly ListColumn<Row>[] = view.shown) {
  const {source, arrangement, searched, shown} = view
  const {sort, countBy} = arrangement
  const isTable = countBy.length > 0
  const texts = searched ? shown.filter(({kind, text}) => !kind || text) : []
  const totalled = isTable
    ? listTableMeasures(source, arrangement).map(({column}) => column)
    : shown.filter((it) => it.summed || (arrangement.measure && it.beside))
  const listed = isTable || source.withDetails ? [] : written
  const columnNames = [...new Set([...listArrangedColumns(arrangement), ...texts, ...totalled, ...listed])].map(
    ({name}) => name,
  )
  const all = (await source.readAll?.(columnNames)) ?? []
  const selected = selectRows(searched ? searchRows(all, texts, searched) : all, arrangement)
  const rule = findUncountedRule(view)
  const counted = rule ? selected.filter((row) => !rule.test(row)) : selected
  const rows = isTable || arrangement.uncounted === 'without' ? counted : selected
  return {
    rows: sort && !isTable ? sortRows(rows, sort.column, sort.isDescending) : rows,
    counted,
    leftOut: selected.length - counted.length,
    columnNames,
  }
}

export type ArrangedRows<Row> = Awaited<ReturnType<typeof readArrangedRows<Row>>>

/** The number of rows that are read, or given their details, at once. */
export const rowBatchSize = 1000

/** Reads the pages of a list that pages in the database, from the first on. */
export async function* readPages<Row>(readPage: NonNullable<OpenedList<Row>['readPage']>, limit = rowBatchSize) {
  for (let position: ListQuery | null = {}; position;) {
    const {rows, next} = await readPage(position, limit)
    yield rows
    position = next && Object.fromEntries(Object.entries(next).map(([name, value]) => [name, String(value)]))
  }
}
