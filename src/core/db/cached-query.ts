// Compiles frequent queries only once, because building one again can take longer than running it.
import {type Compilable, CompiledQuery} from 'kysely'
import {cachedStatement, trackTableReads} from './cache.ts'
import {camelCase} from './camel-case.ts'
import type {Reader} from './database.ts'
import {isDatabaseServer} from './dialect.ts'
import {rawQuery, rawQueryRunnerByDatabase} from './raw-query.ts'
import {SqlCondition} from './sql-condition.ts'

const placeholderPrefix = '\u0000'

/**
 * A query parameter. An array is used with SQL `in`, and a `SqlCondition` is the permission filter that `visible`
 * returns.
 */
type Value = string | number | null | undefined | readonly string[] | SqlCondition
type Values = Record<string, Value>

/**
 * A compiled query. `at` maps parameter positions to input values. `rowOf` converts a row to camel case, and is created
 * when the first row arrives.
 */
type QueryTemplate<R> = {
  sql: string
  parameters: readonly unknown[]
  at: [parameter: number, value: number][]
  rowOf: ((row: Row) => R) | null
}

/**
 * The maximum number of compiled variants of one query. Each array length needs its own variant, which could otherwise
 * fill the memory.
 */
const maxShapes = 100

/** Describes the aspect of a parameter that affects the SQL text: its presence, its array length or its condition. */
function describeShape(value: Value): string {
  if (value instanceof SqlCondition) return value.text
  return Array.isArray(value) ? String(value.length) : value === undefined ? '' : '?'
}

const flattenParameter = (value: Value): readonly unknown[] =>
  value instanceof SqlCondition ? value.values : Array.isArray(value) ? value : value === undefined ? [] : [value]

/** Returns a copy of `values` with each value replaced by a numbered placeholder. */
function toPlaceholders(values: Values): Values {
  let count = 0
  const next = () => placeholderPrefix + count++
  const placeholder = (value: Value): Value => {
    if (value instanceof SqlCondition) return new SqlCondition(value.text, value.values.map(next))
    return Array.isArray(value) ? value.map(next) : value === undefined ? value : next()
  }
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, placeholder(value)]))
}

/**
 * Turns a query into a function of its parameters and caches the compiled SQL. `build` is called once for each database
 * type and each parameter shape (which values are present, array lengths, the SQL of conditions). It receives
 * placeholders and must pass them into the query unchanged. Read-only requests also get the rows from the cache.
 */
export function cachedQuery<V extends Values, R>(
  build: (db: Reader, value: V) => Compilable<R>,
): (db: Reader, values: V) => Promise<R[]> {
  const cache = new Map<string, QueryTemplate<R>>()
  return async (db, values) => {
    let shape = String(isDatabaseServer(db))
    for (const name in values) shape += ` ${name}=${describeShape(values[name])}`
    let found = cache.get(shape)
    if (!found) {
      found = compileTemplate(build(db, toPlaceholders(values) as V))
      if (cache.size >= maxShapes) cache.clear()
      cache.set(shape, found)
    }
    const all = ([] as unknown[]).concat(...Object.values(values).map(flattenParameter))
    const parameters = [...found.parameters]
    for (const [index, place] of found.at) parameters[index] = all[place]
    return cachedRun(db, found, parameters)
  }
}

async function run<R>(db: Reader, query: QueryTemplate<R>, parameters: unknown[]): Promise<R[]> {
  const read = rawQueryRunnerByDatabase.get(db)
  if (read) return trackTableReads(query.sql, await read<R>(query.sql, parameters, true))
  const rows = await rawQuery<Row>(db, query.sql, parameters)
  const [first] = rows
  if (!first) return []
  query.rowOf ??= buildCamelCaseMapper<R>(Object.keys(first))
  return rows.map(query.rowOf)
}

const cachedRun = cachedStatement(run)

const runText = cachedStatement(
  async <R>(db: Reader, text: string, values: unknown[]) =>
    (await db.executeQuery<R>(CompiledQuery.raw(text, values))).rows,
)

/** Runs a query that is built anew for each call. Read-only requests get the rows from the cache. */
export function runQueryWithCache<R>(db: Reader, query: Compilable<R>): Promise<R[]> {
  const {sql, parameters} = query.compile()
  return runText<R>(db, sql, [...parameters])
}

/**
 * Compiles a query and locates its placeholders. The syntax tree is discarded, because it is many times larger than the
 * SQL text.
 */
function compileTemplate<R>(compilable: Compilable<R>): QueryTemplate<R> {
  const {sql, parameters} = compilable.compile()
  const at = parameters.flatMap((value, index): QueryTemplate<R>['at'] =>
    typeof value === 'string' && value.startsWith(placeholderPrefix) ? [[index, Number(value.slice(1))]] : [],
  )
  return {sql, parameters, at, rowOf: null}
}

type Row = Record<string, unknown>

/**
 * Makes the function that renames columns to camel case. Names are quoted as JSON, so that a column's name cannot
 * become code.
 */
function buildCamelCaseMapper<R>(columns: readonly string[]): (row: Row) => R {
  const fields = columns.map((column) => `${JSON.stringify(camelCase(column))}: row[${JSON.stringify(column)}]`)
  return new Function('row', `return {${fields.join(', ')}}`) as (row: Row) => R
}
