// Caches the embedded database's prepared statements, because preparing a statement costs ten times as much as running
// it.
import type {DatabaseSync, StatementSync} from 'node:sqlite'

type RowMapper = (values: unknown[]) => unknown

export type CachedSqliteStatement = {
  prepared: StatementSync
  /** Converts an array of column values to a row object. Null for a statement that returns no rows. */
  rowOf: RowMapper | null
  /** Like `rowOf`, but with camel-case property names. Created on first use. */
  inCamelCase?: RowMapper | null
  /** The number of consecutive slow runs of the statement. A slow first run counts twice. */
  slowRuns?: number
}

type StatementCache = {
  (text: string): CachedSqliteStatement
  /** Forgets all statements after a table has changed, because each statement remembers its columns. */
  clear(): void
}

/** A SQLite connection with its cache of prepared statements. */
export type SqliteHandle = {db: DatabaseSync; statement: StatementCache; close(): void}

export const readRowsAsArrays = ({prepared}: CachedSqliteStatement, values: readonly unknown[]) =>
  prepared.all(...(values as never[])) as unknown as unknown[][]

/**
 * The maximum total length of the SQL in the statement cache. A prepared statement takes about fifteen bytes per
 * character.
 */
const maxCharacters = 800_000

/**
 * Creates a function that returns the cached prepared statement for an SQL text. Use each statement immediately,
 * because the least recently used ones are closed to make room.
 */
export function createStatementCache(db: DatabaseSync, capacity = maxCharacters): StatementCache {
  const statements = new Map<string, CachedSqliteStatement & {usedAt: number}>()
  let characters = 0
  let uses = 0
  let isSchemaStale = false

  function makeRoom(): void {
    for (const [text, {prepared}] of [...statements].sort(([, one], [, other]) => one.usedAt - other.usedAt)) {
      if (characters <= capacity * 0.9) return
      statements.delete(text)
      characters -= text.length
      // Node.js 26.0 cannot close a statement, and leaves it to the garbage collector.
      ;(prepared as Partial<Disposable>)[Symbol.dispose]?.()
    }
  }

  function clear(): void {
    statements.clear()
    characters = 0
    isSchemaStale = true
  }

  function findStatement(text: string): CachedSqliteStatement {
    let found = statements.get(text)
    if (!found) {
      if (characters > capacity) makeRoom()
      // A connection notices another connection's change of the schema only when it runs a statement.
      if (isSchemaStale) db.exec('select 1 from sqlite_schema limit 1')
      isSchemaStale = false
      const prepared = db.prepare(text)
      found = {prepared, rowOf: buildRowMapper(prepared), usedAt: 0}
      statements.set(text, found)
      characters += text.length
    }
    found.usedAt = ++uses
    return found
  }

  return Object.assign(findStatement, {clear})
}

/**
 * Makes objects from rows that arrive as arrays. The objects node:sqlite would make are twice as slow to create and
 * slower to read. Names are quoted as JSON, so that a column's name cannot become code.
 */
export function buildRowMapper(prepared: StatementSync, named = (column: string) => column): RowMapper | null {
  const names = prepared.columns().map(({name}) => named(name))
  if (names.length === 0) return null
  prepared.setReturnArrays(true)
  const fields = names.map((name, at) => `${JSON.stringify(name)}: values[${at}]`)
  return new Function('values', `return {${fields.join(', ')}}`) as RowMapper
}
