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
import {createCommittedDataReader, type RawCommittedSqlReader} from './committed-reads.ts'
import {createPageCacheResizer, defaultPageCacheKb} from './growing-cache.ts'
import {createLargeTransactionCommitter} from './large-commits.ts'
import {createGroupCommitter} from './shared-commits.ts'
import {createStatementCache, readRowsAsArrays, type SqliteHandle} from './statements.ts'

const settings = `PRAGMA foreign_keys = ON; PRAGMA synchronous = FULL; PRAGMA cache_size = -${defaultPageCacheKb};`

/**
 * The size to which the write-ahead log is cut back at the first write after a checkpoint. Without a limit, the file
 * keeps the size of the largest transaction. Everyday work needs about 4 MB, and stays below the limit.
 */
const maxIdleLogBytes = 16 * 1024 ** 2

/** Opens a SQLite connection. Tests pass `openDatabase` a replacement whose connections stay open after `destroy`. */
export function connectSqlite(file: string, pragmas: string): SqliteHandle {
  const db = new DatabaseSync(file)
  db.exec(pragmas + settings)
  return {db, statement: createStatementCache(db), close: () => db.close()}
}

/**
 * Opens a connection that syncs to disk only when it is closed. Use it to fill a new file that is discarded if left
 * unfinished.
 */
export function connectWithoutDiskSync(file: string, pragmas: string): SqliteHandle {
  const {db, statement} = connectSqlite(file, pragmas)
  db.exec('PRAGMA synchronous = OFF; PRAGMA temp_store = MEMORY; PRAGMA wal_autocheckpoint = 10000')
  const close = () => {
    db.exec('PRAGMA synchronous = FULL')
    db.close()
  }
  return {db, statement, close}
}

/**
 * Declares support for multiple connections, so that Kysely allows reads while a transaction is open. This driver
 * queues writers itself.
 */
class EmbeddedAdapter extends SqliteAdapter {
  override get supportsMultipleConnections() {
    return true
  }
}

/**
 * Avoids a bare parameter in `limit`, for which SQLite prepares the statement again on every run. A number is inlined,
 * and a `cachedQuery` placeholder becomes `? + 0`.
 */
class EmbeddedCompiler extends SqliteQueryCompiler {
  protected override visitLimit(node: LimitNode): void {
    const {limit} = node
    if (!ValueNode.is(limit)) super.visitLimit(node)
    else if (Number.isSafeInteger(limit.value)) this.append(`limit ${limit.value}`)
    else {
      super.visitLimit(node)
      this.append(' + 0')
    }
  }
}

export function createSqliteDialect(
  file: string,
  open = connectSqlite,
): {dialect: Dialect; read: RawCommittedSqlReader} {
  // `secure_delete` overwrites deleted data, so that a destroyed record cannot be recovered from the file.
  const writer = open(
    file,
    `PRAGMA journal_mode = WAL; PRAGMA journal_size_limit = ${maxIdleLogBytes}; PRAGMA secure_delete = ON;`,
  )
  const reader = open(file, 'PRAGMA query_only = ON; PRAGMA busy_timeout = 50;')
  const reads = createCommittedDataReader(file, reader)
  const dialect: Dialect = {
    createAdapter: () => new EmbeddedAdapter(),
    createQueryCompiler: () => new EmbeddedCompiler(),
    createIntrospector: (db: Kysely<unknown>) => new SqliteIntrospector(db),
    createDriver: () => embeddedDriver(file, writer, reader, reads),
  }
  return {dialect, read: reads.read}
}

/** Whether a query only reads. Raw SQL counts as a read if it begins with `select` or `with`. */
const isRead = ({query, sql}: CompiledQuery): boolean =>
  query.kind === 'SelectQueryNode' || (query.kind === 'RawNode' && /^\s*(select|with)\b/.test(sql))

type Reads = ReturnType<typeof createCommittedDataReader>

type Connection = DatabaseConnection & {begin(): Promise<void>; commit(): Promise<void>; rollback(): Promise<void>}

function embeddedDriver(file: string, writer: SqliteHandle, reader: SqliteHandle, reads: Reads): Driver {
  const cache = createPageCacheResizer(writer.db)
  const large = createLargeTransactionCommitter(writer.db, file, reads.endView)
  const writing = createGroupCommitter(writer.db, large.commit, reads.endView)
  const idle: Connection[] = []
  return {
    init: async () => {},
    acquireConnection: async () => idle.pop() ?? createConnection(writer, reader, reads, writing, cache),
    beginTransaction: (it) => (it as Connection).begin(),
    commitTransaction: async (it) => (it as Connection).commit(),
    rollbackTransaction: async (it) => (it as Connection).rollback(),
    releaseConnection: async (it) => void idle.push(it as Connection),
    destroy: async () => {
      await large.settled()
      await reads.close()
      reader.close()
      writer.close()
    },
  }
}

function createConnection(
  writer: SqliteHandle,
  reader: SqliteHandle,
  reads: Reads,
  writing: ReturnType<typeof createGroupCommitter>,
  cache: ReturnType<typeof createPageCacheResizer>,
): Connection {
  let inTransaction = false
  let changed = 0
  let hasAlteredTable = false
  /**
   * Clears the prepared statements if a table was altered. Runs after the commit or rollback, when both connections see
   * the final columns.
   */
  function clearStaleStatements(): void {
    if (hasAlteredTable) for (const {statement} of [writer, reader]) statement.clear()
    hasAlteredTable = false
  }
  const run = <R>({sql, parameters}: CompiledQuery): QueryResult<R> => {
    const found = writer.statement(sql)
    if (found.rowOf) return {rows: readRowsAsArrays(found, parameters).map(found.rowOf) as R[]}
    const {changes} = found.prepared.run(...(parameters as never[]))
    if (/^\s*(alter|drop) table/i.test(sql)) {
      hasAlteredTable = true
      writer.statement.clear()
    }
    changed += Number(changes)
    if (inTransaction) cache.changed(changed)
    return {numAffectedRows: BigInt(changes), rows: []}
  }
  return {
    async executeQuery<R>(query: CompiledQuery) {
      if (inTransaction) return run<R>(query)
      if (isRead(query)) return {rows: await reads.read<R>(query.sql, query.parameters)}
      return writing.alone(() => run<R>(query)).finally(clearStaleStatements)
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
      await writing.commit(changed).finally(cache.ended).finally(clearStaleStatements)
    },
    async rollback() {
      // Kysely also calls `rollback` after a failed commit, when nothing is left to roll back.
      if (!inTransaction) return
      inTransaction = false
      await writing.rollback()
      cache.ended()
      clearStaleStatements()
    },
  }
}
