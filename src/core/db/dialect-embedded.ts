// Connects Kysely to node:sqlite, with one connection for writing, guarded by a queue, and one for reading committed
// data.

import {DatabaseSync} from 'node:sqlite'
import {
  type CompiledQuery,
  type DatabaseConnection,
  type Dialect,
  type Driver,
  type Kysely,
  type LimitNode,
  type QueryResult,
  SqliteAdapter,
  SqliteIntrospector,
  SqliteQueryCompiler,
  ValueNode,
} from 'kysely'
import {camelCase} from './camel-case.ts'
import {growingCache, usualCacheKb} from './dialect-growing-cache.ts'
import {largeCommits} from './dialect-large-commits.ts'
import {sharedCommits} from './dialect-shared-commits.ts'
import {sharedView} from './dialect-shared-view.ts'
import {rowMaker, type Statement, statementCache} from './dialect-statements.ts'

const settings = `PRAGMA foreign_keys = ON; PRAGMA synchronous = FULL; PRAGMA cache_size = -${usualCacheKb};`

type Handle = {db: DatabaseSync; statement: (text: string) => Statement}

const open = (file: string, more: string): Handle => {
  const db = new DatabaseSync(file)
  db.exec(more + settings)
  return {db, statement: statementCache(db)}
}

/** Otherwise Kysely would let nobody read while a transaction is open. Writers have a queue of their own here. */
class EmbeddedAdapter extends SqliteAdapter {
  override get supportsMultipleConnections() {
    return true
  }
}

/** SQLite prepares a statement anew at every run if its limit is a parameter, so a number is written into the text. */
class EmbeddedCompiler extends SqliteQueryCompiler {
  protected override visitLimit(node: LimitNode): void {
    const {limit} = node
    if (ValueNode.is(limit) && Number.isSafeInteger(limit.value)) this.append(`limit ${limit.value}`)
    else super.visitLimit(node)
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
    const found = reader.statement(text)
    if (!inCamelCase) return rowsOf<R>(found, values)
    found.inCamelCase ??= rowMaker(found.prepared, camelCase)
    return rowsOf<R>({...found, rowOf: found.inCamelCase}, values)
  }
  const dialect: Dialect = {
    createAdapter: () => new EmbeddedAdapter(),
    createQueryCompiler: () => new EmbeddedCompiler(),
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
    const found = handle.statement(sql)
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
