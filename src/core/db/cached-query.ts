// Compiles frequent queries only once, because building one again can take longer than running it.
import {type Compilable, CompiledQuery, type Kysely} from 'kysely'
import {isGathered} from './batched.ts'
import {markReusable} from './cached-texts.ts'
import {camelCase} from './camel-case.ts'
import type {Database, Reader} from './database.ts'
import {isServer, readAtOnce} from './dialect.ts'

const mark = '\u0000'

type Values = Record<string, string | number | null | undefined>

/** `rowOf` is made when the first row arrives. */
type Built<R> = {query: CompiledQuery<R>; at: [number, string][]; rowOf: ((row: Row) => R) | null}

/**
 * Turns a query into a function of its values. `build` is called once for each kind of database and each combination of
 * given values. It gets placeholders, and must pass each one into the query unchanged.
 */
export function cachedQuery<V extends Values, R>(
  build: (db: Reader, value: V) => Compilable<R>,
): (db: Reader, values: V) => Promise<R[]> {
  const cache = new Map<string, Built<R>>()
  return async (db, values) => {
    const defined = Object.keys(values).filter((name) => values[name] !== undefined)
    const shape = `${isServer(db)} ${defined.join()}`
    let found = cache.get(shape)
    if (!found) {
      found = built(build(db, Object.fromEntries(defined.map((name) => [name, mark + name])) as V))
      cache.set(shape, found)
    }
    const parameters = [...found.query.parameters]
    for (const [index, name] of found.at) parameters[index] = values[name]
    if (isGathered(db)) return (await db.executeQuery<R>({...found.query, parameters})).rows
    const read = readAtOnce(db)
    if (read) return read<R>(found.query.sql, parameters, true)
    const rows = await rawQuery<Row>(db, found.query.sql, parameters)
    const [first] = rows
    if (!first) return []
    found.rowOf ??= inCamelCase<R>(Object.keys(first))
    return rows.map(found.rowOf)
  }
}

function built<R>(compilable: Compilable<R>): Built<R> {
  const query = compilable.compile()
  const at = query.parameters.flatMap((value, index): [number, string][] =>
    typeof value === 'string' && value.startsWith(mark) ? [[index, value.slice(1)]] : [],
  )
  return {query, at, rowOf: null}
}

type Row = Record<string, unknown>

/**
 * Makes the function that renames columns to camel case. Names are quoted as JSON, so that a column's name cannot
 * become code.
 */
function inCamelCase<R>(columns: readonly string[]): (row: Row) => R {
  const fields = columns.map((column) => `${JSON.stringify(camelCase(column))}: row[${JSON.stringify(column)}]`)
  return new Function('row', `return {${fields.join(', ')}}`) as (row: Row) => R
}

/**
 * Runs a handwritten statement that is used often. It must begin with `select ` and name its columns as the rows should
 * have them.
 */
export async function rawQuery<R>(db: Reader, text: string, values: readonly unknown[]): Promise<R[]> {
  markReusable(text)
  const read = readAtOnce(db)
  return read ? read(text, values) : (await plain(db).executeQuery<R>(CompiledQuery.raw(text, [...values]))).rows
}

const plainly = new WeakMap<object, Kysely<Database>>()

/** The same database without plugins, which would process every query and row. */
function plain(db: Reader): Kysely<Database> {
  let found = plainly.get(db)
  if (!found) {
    found = (db as Kysely<Database>).withoutPlugins()
    plainly.set(db, found)
  }
  return found
}
