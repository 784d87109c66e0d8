// Batches the queries that a page starts at the same moment into one statement. A page has many small queries, and the
// round trip to a server takes longer than most of them.
import {readFileSync} from 'node:fs'
import {
  AliasNode,
  ColumnNode,
  CompiledQuery,
  IdentifierNode,
  Kysely,
  type OperationNode,
  type QueryExecutor,
  type QueryResult,
  ReferenceNode,
  SelectAllNode,
  SelectQueryNode,
  TableNode,
} from 'kysely'
import {camelCase, snakeCase} from './camel-case.ts'
import type {Database} from './database.ts'
import {readAtOnce} from './dialect.ts'

type Waiting = {query: CompiledQuery; columns: string[]; told: PromiseWithResolvers<QueryResult<unknown>>}

const cache = new WeakMap<Kysely<Database>, Kysely<Database>>()
const gathers = new WeakSet<object>()

export const isGathered = (db: object): boolean => gathers.has(db)

/**
 * The same database for a page with many queries. Start them without waiting in between (`Promise.all`): those of one
 * turn of the event loop are sent as one statement. Handwritten statements are sent separately. The embedded database
 * has no round trip to save, and answers many small prepared statements sooner than one large one.
 */
export function batched(db: Kysely<Database>): Kysely<Database> {
  if (readAtOnce(db)) return db
  const known = cache.get(db)
  if (known) return known
  const executor = gathering(db)
  // of these only the executor is used for reading
  const made = new Kysely<Database>({executor, config: {}, dialect: {}, driver: {}} as never)
  cache.set(db, made)
  gathers.add(made)
  return made
}

function gathering(db: Kysely<Database>): QueryExecutor {
  const inner = db.getExecutor()
  const waiting: Waiting[] = []
  const own: Partial<QueryExecutor> = {
    withoutPlugins: () => db.withoutPlugins().getExecutor(),
    executeQuery<R>(query: CompiledQuery<R>) {
      const columns = columnsOf(query.query)
      if (!columns) return inner.executeQuery(query)
      if (waiting.length === 0) setImmediate(() => inLots(waiting.splice(0)).forEach((lot) => void ask(inner, lot)))
      const deferred = Promise.withResolvers<QueryResult<unknown>>()
      waiting.push({query, columns, told: deferred})
      return deferred.promise as Promise<QueryResult<R>>
    },
  }
  return new Proxy(inner, {
    get(_, name: keyof QueryExecutor) {
      const found = own[name] ?? inner[name]
      return typeof found === 'function' ? found.bind(inner) : found
    },
  })
}

/** Both databases limit how many values a statement may have. */
const mostValues = 20_000

function inLots(all: Waiting[]): Waiting[][] {
  const lots: Waiting[][] = []
  let remaining = 0
  for (const one of all) {
    const {length} = one.query.parameters
    if (length > remaining || lots.length === 0) {
      lots.push([])
      remaining = mostValues
    }
    remaining -= length
    lots.at(-1)?.push(one)
  }
  return lots
}

async function ask(db: QueryExecutor, lot: Waiting[]): Promise<void> {
  const alone = () => lot.forEach(({query, told}) => void db.executeQuery(query).then(told.resolve, told.reject))
  if (lot.length === 1) return alone()
  const arms = lot.map(({query, columns}, place) => {
    const line = columns.map((column) => `it.\`${column}\``).join(', ')
    return `select ${place} as place, json_array(${line}) as line from (${ordered(query)}) as it`
  })
  const values = lot.flatMap(({query}) => query.parameters)
  try {
    const {rows} = await db.executeQuery<{place: number; line: string | unknown[]}>(
      CompiledQuery.raw(arms.join(' union all '), values),
    )
    const found = Map.groupBy(rows, ({place}) => place)
    lot.forEach(({columns, told}, place) => {
      const names = columns.map(camelCase)
      told.resolve({
        rows: (found.get(place) ?? []).map(({line}) =>
          rowOf(names, typeof line === 'string' ? JSON.parse(line) : line),
        ),
      })
    })
  } catch {
    // one query failed: each is run separately, so that the others still succeed
    alone()
  }
}

/** MariaDB returns a JSON column parsed here, but callers expect its text. */
const rowOf = (names: string[], values: unknown[]) =>
  Object.fromEntries(
    names.map((name, at) => {
      const value = values[at]
      return [name, typeof value === 'object' && value !== null ? JSON.stringify(value) : value]
    }),
  )

/** Both databases forget the order of an inner query that has no limit. */
const ordered = ({query, sql}: CompiledQuery): string =>
  SelectQueryNode.is(query) && query.orderBy && !query.limit ? `${sql} limit 1000000000` : sql

let tables: Map<string, string[]> | undefined

export function columnsOfTable(name: string): string[] | null {
  tables ??= new Map(
    readFileSync(new URL('../../../migrations/tables.txt', import.meta.url), 'utf8')
      .split('\n')
      .map((line) => line.split(' '))
      .map(([table = '', ...columns]) => [table, columns]),
  )
  return tables.get(name) ?? null
}

/** The names of the columns that a query selects; null where the query does not tell. */
function columnsOf(query: OperationNode): string[] | null {
  if (!SelectQueryNode.is(query)) return null
  const found: string[] = []
  for (const {selection} of query.selections ?? []) {
    const names = namesOf(selection, query)
    if (!names) return null
    found.push(...names.map(snakeCase))
  }
  return found.length > 0 && new Set(found).size === found.length ? found : null
}

function namesOf(selection: OperationNode, {from, joins}: SelectQueryNode): string[] | null {
  if (AliasNode.is(selection)) return IdentifierNode.is(selection.alias) ? [selection.alias.name] : null
  if (ColumnNode.is(selection)) return [selection.column.name]
  const [only] = from?.froms ?? []
  if (SelectAllNode.is(selection)) return only && TableNode.is(only) && !joins ? columnsOfTable(nameOf(only)) : null
  if (!ReferenceNode.is(selection)) return null
  if (ColumnNode.is(selection.column)) return [selection.column.column.name]
  return selection.table ? columnsOfTable(nameOf(selection.table)) : null
}

const nameOf = ({table}: TableNode): string => snakeCase(table.identifier.name)
