// A list for programs. It sorts, counts and selects by the same columns as the list's page, and pages with `next`.
import {z} from 'zod'
import {invalid, invalidField, notFound} from '#lib'
import {
  arrangeListRows,
  buildListRequest,
  type List,
  type ListQuery,
  type ListSource,
  type OpenedList,
  pickColumns,
} from '#services/lists'
import {withQuery} from '#web'
import {type ChangeSource, changesAnswer, changesQuery, readChangesPage} from './changes.ts'
import * as input from './input.ts'
import {addCells, cellsAnswer, withCellsField} from './list-cells.ts'
import {type ApiRequest, type NoFields, type Operation, type OperationHead, readOperation} from './operation.ts'
import {describeUnknown, type Shape, type ValuesOf} from './read-request.ts'
import {href, text} from './shapes.ts'

/** The names of the columns that programs can sort, count or select by, or get as `cells`. These names are promised. */
type ColumnNames = Partial<Record<'sort' | 'count' | 'dates' | 'cells', readonly string[]>>

type RowsPage<Row> = {
  rows: readonly Row[]
  total: number | null
  /** The query parameters that lead to the next page; null on the last. */
  next: Record<string, string | number> | null
}

type OpenedOperation<Row, Item, More> = {
  source: ListSource<Row> & Pick<OpenedList<Row>, 'recordRead'>
  /**
   * Reads one page in the default order from the database, or returns null if only `source.readAll` can apply the
   * filters. A list that can be long needs it, because otherwise each page reads all rows.
   */
  readPage?(): Promise<RowsPage<Row> | null>
  /** Reads the rows with these ids that pass the filters. The default picks them from `source.readAll`. */
  readRows?(ids: string[]): Promise<readonly Row[]>
  /** Lists the columns of `cells` once the rows are read. The default is those that the request names. */
  listCellColumns?(): string[]
  /** Converts the rows of one page to `items`, and adds the answer's `more` fields. */
  present(rows: readonly Row[]): Promise<{items: Item[]} & More> | ({items: Item[]} & More)
}

type ItemSchema = z.ZodObject & z.ZodType<{id: string}>

type ListOperation<Row, Query extends Shape, Item extends ItemSchema, More extends Shape> = OperationHead<Query> & {
  /** The message key of the answer's `title`. */
  title: string
  item: Item
  /** Further fields of the answer. */
  more?: More
  columns?: ColumnNames
  /** The parameters with which `readPage` pages, which are declared in `query`. */
  cursors?: readonly (keyof NoInfer<Query>)[]
  /** Lets the list take `changedSince`. */
  changes?: ChangeSource<ApiRequest<NoInfer<Query>>>
  /** Checks the caller's permission and applies the list's own filters. */
  open(request: ApiRequest<Query>): Promise<OpenedOperation<Row, z.output<NoInfer<Item>>, ValuesOf<NoInfer<More>>>>
}

/** The number of items on a page, unless `readPage` has its own. */
export const apiPageSize = 100

function buildColumnParameters({sort = [], count = [], dates = []}: ColumnNames): Shape {
  const sortKeys = sort.flatMap((name) => [name, `-${name}`])
  const parameters: Shape = {}
  if (sort.length > 0)
    parameters.sort = input
      .choice(sortKeys)
      .optional()
      .describe('The column to sort by. A minus sign reverses the order.')
  if (count.length > 0)
    parameters.countBy = input.commaList(input.choice(count), 2).optional().describe('One or two columns to count by.')
  for (const name of count)
    parameters[`is.${name}`] = input.text(255).optional().describe(`Only the rows that are counted under this key.`)
  for (const name of dates) {
    parameters[`from.${name}`] = input.date.optional().describe('The first day of a range.')
    parameters[`to.${name}`] = input.date.optional().describe('The last day of a range.')
  }
  return parameters
}

const countLine = z.object({
  keys: z
    .array(text)
    .describe(
      'Its key in each column of `countBy`; `(none)` if unrecorded, `(hidden)` if restricted, `(n/a)` if it cannot have one.',
    ),
  label: text.describe('Its last key, in words.'),
  count: z.int().describe('The number of records.'),
  totals: z
    .record(text, z.number().nullable())
    .describe('The sums of the list’s amounts and numbers, by column; null if no value is known.'),
  missing: z
    .record(text, z.int())
    .describe('How many values each sum lacks, because they are not recorded or are restricted.'),
  href: href.describe('The path and query of its rows.'),
})

const counts = z
  .object({
    lines: z.array(countLine).describe('Each group, followed by its subgroups.'),
    total: countLine.describe('All rows.'),
  })
  .meta({id: 'Counts'})

/** Declares a GET that lists records. */
export function listOperation<
  Row extends {id: string},
  Item extends ItemSchema,
  Query extends Shape = NoFields,
  More extends Shape = NoFields,
>(declared: ListOperation<Row, Query, Item, More>): Operation {
  const {columns = {}, cursors = [], changes} = declared
  const columnParameters = buildColumnParameters(columns)
  const skip = input.integer(0, 1e9).optional().describe('Where the page begins. Do not make it: follow `next`.')
  const answer = z.object({
    title: text.describe('The name of the list.'),
    items: z.array(columns.cells ? withCellsField(declared.item) : declared.item).describe('The records of this page.'),
    next: href.nullable().describe('The path and query of the next page; null on the last.'),
    total: z.int().nullable().describe('The number of items on all pages; null where they are not counted.'),
    ...(columns.count && {counts: counts.nullable().describe('The counts that `countBy` asks for; else null.')}),
    ...(columns.cells && cellsAnswer),
    ...(changes && changesAnswer),
    ...declared.more,
  })

  async function read(request: ApiRequest<Query>) {
    const {ctx, t} = request
    const query: Record<string, unknown> = request.query
    const own = [...new URLSearchParams(ctx.querystring)].filter(
      ([name]) => !['skip', 'afterChange', ...cursors].includes(name),
    )
    const linkTo = (more: RowsPage<Row>['next']) => more && withQuery(withQuery(ctx.path, own), more)
    const arranging = Object.keys(columnParameters).filter((name) => query[name] !== undefined)
    const parameters = Object.fromEntries(arranging.map((name) => [name, String(query[name])]))
    const list = await declared.open(request)
    const {source} = list
    const named = listNamedColumns({...parameters, columns: String(query.columns ?? '')})
    // A page would ignore a column that this reader lacks.
    const unreadable = named.filter(({column}) => !source.columns.some(({name}) => name === column))
    if (unreadable.length > 0)
      throw invalid(
        unreadable.map(({field, column}) => ({field, message: {key: 'api.columnUnavailable', values: {column}}})),
      )

    async function respond({rows, total, next}: RowsPage<Row>, more: object = {}) {
      const presented = await list.present(rows)
      const names = list.listCellColumns?.() ?? named.flatMap(({field, column}) => (field === 'columns' ? column : []))
      await source.recordRead?.({rows, columnNames: [...names, ...named.map(({column}) => column)]})
      const cellColumns = pickColumns(source.columns, [...new Set(names)])
      return {
        title: t(declared.title),
        ...presented,
        ...(columns.cells && (await addCells(presented.items, {source, rows, columns: cellColumns}, request))),
        next: linkTo(next),
        total,
        ...(columns.count && {counts: null}),
        ...(changes && {removed: [], nextChangedSince: null, isFullCopy: false}),
        ...more,
      }
    }

    if (query.afterChange && !query.changedSince) throw invalidField('changedSince', 'form.required')
    if (changes && query.changedSince) {
      const refused = [...arranging, ...['skip', ...cursors.map(String)].filter((name) => query[name] !== undefined)]
      if (refused.length > 0) throw invalid(refused.map((field) => ({field, message: {key: 'api.notWithChanges'}})))
      const readRows = list.readRows ?? ((ids) => pickRows(source, ids))
      const {page, ...more} = await readChangesPage(request, changes, readRows)
      return respond(page, more)
    }
    const page = arranging.length === 0 && query.skip === undefined && (await list.readPage?.())
    if (page) return respond(page)
    const unarranged = withQuery(
      ctx.path,
      own.filter(([name]) => !(name in columnParameters)),
    )
    const {rows: selected, counts, unknownKeys} = await arrangeListRows(source, parameters, unarranged, request)
    // A record that is counted in several groups has a row for each, and is still one item.
    const {recordIdOf} = source
    const rows = recordIdOf ? [...Map.groupBy(selected, recordIdOf).values()].flatMap((own) => own[0] ?? []) : selected
    if (unknownKeys.length > 0)
      throw invalid(unknownKeys.map(({field, key, known}) => ({field, message: describeUnknown('value', key, known)})))
    const start = Number(query.skip ?? 0)
    const end = start + apiPageSize
    const next = end < rows.length ? {skip: end} : null
    return respond({rows: rows.slice(start, end), total: rows.length, next}, columns.count && {counts})
  }

  const cellsQuery = columns.cells && {
    columns: input.commaList(input.choice(columns.cells)).optional().describe('Further values to give in `cells`.'),
  }
  const query = {
    ...declared.query,
    ...columnParameters,
    ...cellsQuery,
    ...(changes && changesQuery),
    skip,
  } as unknown as Query
  return readOperation<z.ZodType, Query>({...declared, query, answer, read})
}

async function pickRows<Row extends {id: string}>(source: ListSource<Row>, ids: string[]): Promise<Row[]> {
  const wanted = new Set(ids)
  return ((await source.readAll?.([])) ?? []).filter(({id}) => wanted.has(id))
}

const listNamedColumns = (parameters: Record<string, string>) =>
  Object.entries(parameters).flatMap(([field, value]) => {
    const names = field.includes('.') ? field.split('.').slice(1) : value.replace(/^-/, '').split(',')
    return names.filter(Boolean).map((column) => ({field, column}))
  })

/**
 * Opens a declared list for an operation, which then sorts, counts and pages by the list's own columns and queries.
 * @param query the list's own filters, if the operation names them differently
 * @throws Refusal not-found, invalid
 */
export async function openDeclaredList<Row, Parent>(
  list: List<Row, Parent>,
  {ctx, deps, ...request}: ApiRequest<Shape>,
  query: ListQuery = toListQuery(request.query),
) {
  const {caller, lang} = ctx.state
  if (!list.allows(caller.ability, caller.actor)) throw notFound()
  const parent = (await list.load?.(ctx, deps)) as Parent
  const source = await list.open(buildListRequest(deps, caller, {query, lang, purpose: 'api'}), parent)
  const {readPage} = source
  return {
    source,
    ...(readPage && {readPage: () => readPage(query, apiPageSize).then((page) => ({total: null, ...page}))}),
  }
}

const toListQuery = (values: object): ListQuery =>
  Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])),
  )
