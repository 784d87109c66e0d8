// Connects Kysely to node:sqlite, with one connection for writing, guarded by a queue, and one for reading committed
// data.
import {DatabaseSync, type StatementSync} from 'node:sqlite'
import {
  type CompiledQuery,
  type DatabaseConnection,
  type Dialect,
  type Driver,
  type Kysely,
  type QueryResult,
  SqliteAdapter,
  SqliteIntrospector,
  SqliteQueryCompiler,
} from 'kysely'
import {camelCase} from './camel-case.ts'
import {growingCache, usualCacheKb} from './dialect-growing-cache.ts'
import {largeCommits} from './dialect-large-commits.ts'
import {sharedCommits} from './dialect-shared-commits.ts'
import {sharedView} from './dialect-shared-view.ts'

const settings = `PRAGMA foreign_keys = ON; PRAGMA synchronous = FULL; PRAGMA cache_size = -${usualCacheKb};`

/** Prepared statements are cached by their SQL, because preparing one costs ten times as much as running it. */
const maxCachedStatements = 1500

type RowOf = (values: unknown[]) => unknown
/** `rowOf` is null for a statement that returns no rows. `inCamelCase` is made when it is first asked for. */
type Statement = {prepared: StatementSync; rowOf: RowOf | null; inCamelCase?: RowOf | null}
type Handle = {db: DatabaseSync; statements: Map<string, Statement>}

const open = (file: string, more: string): Handle => {
  const db = new DatabaseSync(file)
  db.exec(more + settings)
  return {db, statements: new Map()}
}

function statement(handle: Handle, text: string): Statement {
  const cached = handle.statements.get(text)
  if (cached) return cached
  const prepared = handle.db.prepare(text)
  const made = {prepared, rowOf: rowMaker(prepared)}
  if (handle.statements.size >= maxCachedStatements) {
    const oldest = handle.statements.keys().next().value
    if (oldest !== undefined) handle.statements.delete(oldest)
  }
  handle.statements.set(text, made)
  return made
}

/**
 * Makes objects from rows that arrive as arrays. The objects node:sqlite would make are twice as slow to create and
 * slower to read. Names are quoted as JSON, so that a column's name cannot become code.
 */
function rowMaker(prepared: StatementSync, named = (column: string) => column): RowOf | null {
  const names = prepared.columns().map(({name}) => named(name))
  if (names.length === 0) return null
  prepared.setReturnArrays(true)
  const fields = names.map((name, at) => `${JSON.stringify(name)}: values[${at}]`)
  return new Function('values', `return {${fields.join(', ')}}`) as RowOf
}

/** Otherwise Kysely would let nobody read while a transaction is open. Writers have a queue of their own here. */
class EmbeddedAdapter extends SqliteAdapter {
  override get supportsMultipleConnections() {
    return true
  }
}

/** Reads committed data synchronously, because Kysely's overhead is larger than the query's own time. */
export type ReadAtOnce = <R>(text: string, values: readonly unknown[], inCamelCase?: boolean) => R[]

export function embeddedDialect(file: string): {dialect: Dialect; read: ReadAtOnce} {
  // what is deleted is overwritten, or a destroyed record could still be read in the file
  const writer = open(file, 'PRAGMA journal_mode = WAL; PRAGMA secure_delete = ON;')
  const reader = open(file, 'PRAGMA query_only = ON; PRAGMA busy_timeout = 50;')
  const view = sharedView(reader.db)
  const read: ReadAtOnce = <R>(text: string, values: readonly unknown[], inCamelCase = false) => {
    view.open()
    const found = statement(reader, text)
    if (!inCamelCase) return rowsOf<R>(found, values)
    found.inCamelCase ??= rowMaker(found.prepared, camelCase)
    return rowsOf<R>({...found, rowOf: found.inCamelCase}, values)
  }
  const dialect: Dialect = {
    createAdapter: () => new EmbeddedAdapter(),
    createQueryCompiler: () => new SqliteQueryCompiler(),
    createIntrospector: (db: Kysely<unknown>) => new SqliteIntrospector(db),
    createDriver: () => embeddedDriver(file, writer, reader, view),
  }
  return {dialect, read}
}

const rowsOf = <R>({prepared, rowOf}: Statement, values: readonly unknown[]): R[] =>
  rowOf ? ((prepared.all(...(values as never[])) as unknown as unknown[][]).map(rowOf) as R[]) : []

/** Handwritten statements read if they begin with `select` or `with`. */
const isRead = ({query, sql}: CompiledQuery): boolean =>
  query.kind === 'SelectQueryNode' || (query.kind === 'RawNode' && /^\s*(select|with)\b/.test(sql))

type View = ReturnType<typeof sharedView>

type Connection = DatabaseConnection & {begin(): Promise<void>; commit(): Promise<void>; rollback(): Promise<void>}

function embeddedDriver(file: string, writer: Handle, reader: Handle, view: View): Driver {
  const cache = growingCache(writer.db)
  const large = largeCommits(writer.db, file, view.close)
  const writing = sharedCommits(writer.db, large.commit, view.close)
  const idle: Connection[] = []
  return {
    init: async () => {},
    acquireConnection: async () => idle.pop() ?? connectionOn(writer, reader, view, writing, cache),
    beginTransaction: (it) => (it as Connection).begin(),
    commitTransaction: async (it) => (it as Connection).commit(),
    rollbackTransaction: async (it) => (it as Connection).rollback(),
    releaseConnection: async (it) => void idle.push(it as Connection),
    destroy: async () => {
      await large.settled()
      view.close()
      reader.db.close()
      writer.db.close()
    },
  }
}

function connectionOn(
  writer: Handle,
  reader: Handle,
  view: View,
  writing: ReturnType<typeof sharedCommits>,
  cache: ReturnType<typeof growingCache>,
): Connection {
  let inTransaction = false
  let changed = 0
  const run = <R>(handle: Handle, {sql, parameters}: CompiledQuery): QueryResult<R> => {
    const found = statement(handle, sql)
    if (found.rowOf) return {rows: rowsOf<R>(found, parameters)}
    const {changes} = found.prepared.run(...(parameters as never[]))
    changed += Number(changes)
    if (inTransaction) cache.changed(changed)
    return {numAffectedRows: BigInt(changes), rows: []}
  }
  return {
    async executeQuery<R>(query: CompiledQuery) {
      if (inTransaction) return run<R>(writer, query)
      if (isRead(query)) {
        view.open()
        return run<R>(reader, query)
      }
      return writing.alone(() => run<R>(writer, query))
    },
    async *streamQuery<R>(query: CompiledQuery) {
      const rows = (inTransaction ? writer : reader).db.prepare(query.sql).iterate(...(query.parameters as never[]))
      for (const row of rows) yield {rows: [row as R]}
    },
    async begin() {
      await writing.begin()
      inTransaction = true
      changed = 0
    },
    async commit() {
      inTransaction = false
      await writing.commit(changed).finally(cache.ended)
    },
    async rollback() {
      // Kysely also calls this after a failed commit, when nothing is left to roll back
      if (!inTransaction) return
      inTransaction = false
      await writing.rollback()
      cache.ended()
    },
  }
}
