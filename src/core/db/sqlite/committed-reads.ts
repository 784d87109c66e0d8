// Reads from the embedded database outside transactions: quick queries at once, slow ones in another thread.
import {camelCase} from '../camel-case.ts'
import {createQueryWorkerClient} from './reading-thread.ts'
import {createSharedReadTransaction} from './shared-view.ts'
import {buildRowMapper, type CachedSqliteStatement, readRowsAsArrays, type SqliteHandle} from './statements.ts'

/** Reads committed data without Kysely, whose overhead is larger than most queries' own time. */
export type RawCommittedSqlReader = <R>(
  text: string,
  values: readonly unknown[],
  inCamelCase?: boolean,
) => R[] | Promise<R[]>

/**
 * Slow queries are moved to a worker thread only after some query has taken this long. The thread needs 25 MB of
 * memory, so a small office, whose queries are all faster, never starts it.
 */
const startThreadAfterMs = 150

/**
 * A query that takes longer than this counts as slow, and is a candidate for the worker thread. Until that thread is
 * first used, the higher threshold `startThreadAfterMs` applies instead.
 */
const slowMs = 12

/**
 * Returns the SQL before `where`. It identifies a query across users, whose versions differ only in their permission
 * conditions.
 */
const stripWhereClause = (text: string) => text.split(' where ', 1)[0] ?? text

/**
 * Tracks which statements are slow, based on their last two runs. A single slow run after fast ones is treated as a
 * pause of the machine.
 */
function trackSlowStatements() {
  const slowHeads = new Set<string>()
  /**
   * Guesses whether a statement that has never run is slow. Once any query has been slow, aggregates and variants of
   * slow queries are assumed to be slow too.
   */
  const seemsSlow = (text: string) =>
    slowHeads.size > 0 && (text.includes(' group by ') || slowHeads.has(stripWhereClause(text)))
  return {
    has: (text: string, {slowRuns}: CachedSqliteStatement): boolean =>
      slowRuns === undefined ? seemsSlow(text) : slowRuns >= 2,
    note(text: string, statement: CachedSqliteStatement, ms: number): void {
      const isQuick = ms < (slowHeads.size > 0 ? slowMs : startThreadAfterMs)
      statement.slowRuns = isQuick ? 0 : (statement.slowRuns ?? 1) + 1
      if (statement.slowRuns >= 2) slowHeads.add(stripWhereClause(text))
    },
  }
}

export function createCommittedDataReader(file: string, reader: SqliteHandle) {
  const slow = trackSlowStatements()
  const view = createSharedReadTransaction(reader.db)
  const thread = createQueryWorkerClient(file)
  const read: RawCommittedSqlReader = <R>(text: string, values: readonly unknown[], inCamelCase = false) => {
    const statement = reader.statement(text)
    if (inCamelCase) statement.inCamelCase ??= buildRowMapper(statement.prepared, camelCase)
    const rowOf = inCamelCase ? statement.inCamelCase : statement.rowOf
    if (!rowOf) return []
    if (slow.has(text, statement))
      return thread.ask({text, values}).then(({rows, ms}) => {
        slow.note(text, statement, ms)
        return rows.map(rowOf) as R[]
      })
    view.open()
    const begun = performance.now()
    const rows = readRowsAsArrays(statement, values)
    slow.note(text, statement, performance.now() - begun)
    return rows.map(rowOf) as R[]
  }
  return {
    read,
    endView: view.close,
    async close(): Promise<void> {
      await thread.close()
      view.close()
    },
  }
}
