// Reads from the embedded database outside transactions: quick queries at once, slow ones in another thread.
import {camelCase} from './camel-case.ts'
import {readingThread} from './dialect-reading-thread.ts'
import {sharedView} from './dialect-shared-view.ts'
import {arraysOf, type Handle, rowMaker, type Statement} from './dialect-statements.ts'

/** Reads committed data without Kysely, whose overhead is larger than most queries' own time. */
export type ReadAtOnce = <R>(text: string, values: readonly unknown[], inCamelCase?: boolean) => R[] | Promise<R[]>

/** A query that takes longer is felt by those who wait behind it. A small office has none, and so needs no thread. */
const slowMs = 50

/** One slow run after quick ones is a pause of the machine, and says nothing of the query. */
const isSlow = ({slowRuns}: Statement) => slowRuns >= 2

function noteRun(statement: Statement, ms: number): void {
  statement.slowRuns = ms < slowMs ? 0 : statement.slowRuns + 1
}

export function committedReads(file: string, reader: Handle) {
  const view = sharedView(reader.db)
  const thread = readingThread(file)
  const read: ReadAtOnce = <R>(text: string, values: readonly unknown[], inCamelCase = false) => {
    const statement = reader.statement(text)
    if (inCamelCase) statement.inCamelCase ??= rowMaker(statement.prepared, camelCase)
    const rowOf = inCamelCase ? statement.inCamelCase : statement.rowOf
    if (!rowOf) return []
    if (isSlow(statement))
      return thread.ask({text, values}).then(({rows, ms}) => {
        noteRun(statement, ms)
        return rows.map(rowOf) as R[]
      })
    view.open()
    const begun = performance.now()
    const rows = arraysOf(statement, values)
    noteRun(statement, performance.now() - begun)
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
