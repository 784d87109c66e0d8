// Reads from the embedded database outside transactions: quick queries at once, slow ones in another thread.
import {camelCase} from '../camel-case.ts'
import {readingThread} from './reading-thread.ts'
import {sharedView} from './shared-view.ts'
import {arraysOf, type Handle, rowMaker, type Statement} from './statements.ts'

/** Reads committed data without Kysely, whose overhead is larger than most queries' own time. */
export type ReadAtOnce = <R>(text: string, values: readonly unknown[], inCamelCase?: boolean) => R[] | Promise<R[]>

/**
 * The query duration that first enables the reading thread. The thread costs 25 MB, and no query takes this long in a
 * small office.
 */
const longMs = 150

/** Once the reading thread is in use, a query that takes longer than this counts as slow. */
const slowMs = 12

/**
 * Returns the SQL before `where`. It identifies a query across users, whose versions differ only in their permission
 * conditions.
 */
const headOf = (text: string) => text.split(' where ', 1)[0] ?? text

/**
 * Tracks which statements are slow, based on their last two runs. A single slow run after fast ones is treated as a
 * pause of the machine.
 */
function slowStatements() {
  const slowHeads = new Set<string>()
  /**
   * Guesses whether a statement that has never run is slow. Once any query has been slow, aggregates and variants of
   * slow queries are assumed to be slow too.
   */
  const seemsSlow = (text: string) => slowHeads.size > 0 && (text.includes(' group by ') || slowHeads.has(headOf(text)))
  return {
    has: (text: string, {slowRuns}: Statement): boolean => (slowRuns === undefined ? seemsSlow(text) : slowRuns >= 2),
    note(text: string, statement: Statement, ms: number): void {
      const isQuick = ms < (slowHeads.size > 0 ? slowMs : longMs)
      statement.slowRuns = isQuick ? 0 : (statement.slowRuns ?? 1) + 1
      if (statement.slowRuns >= 2) slowHeads.add(headOf(text))
    },
  }
}

export function committedReads(file: string, reader: Handle) {
  const slow = slowStatements()
  const view = sharedView(reader.db)
  const thread = readingThread(file)
  const read: ReadAtOnce = <R>(text: string, values: readonly unknown[], inCamelCase = false) => {
    const statement = reader.statement(text)
    if (inCamelCase) statement.inCamelCase ??= rowMaker(statement.prepared, camelCase)
    const rowOf = inCamelCase ? statement.inCamelCase : statement.rowOf
    if (!rowOf) return []
    if (slow.has(text, statement))
      return thread.ask({text, values}).then(({rows, ms}) => {
        slow.note(text, statement, ms)
        return rows.map(rowOf) as R[]
      })
    view.open()
    const begun = performance.now()
    const rows = arraysOf(statement, values)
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
