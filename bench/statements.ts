import {type CompiledQuery, DeduplicateJoinsPlugin, DefaultQueryExecutor} from 'kysely'
import {type Deps, rawQuery} from '#core'

/**
 * Captures the SQL statements that `act` runs. Returns their count, and a function that replays only these statements.
 */
export async function captureStatements(deps: Deps, act: () => Promise<unknown>) {
  const {db} = deps
  const seen: CompiledQuery[] = []
  const {executeQuery} = DefaultQueryExecutor.prototype
  DefaultQueryExecutor.prototype.executeQuery = function (this: DefaultQueryExecutor, query) {
    seen.push(query)
    return executeQuery.call(this, query) as never
  }
  // Adding a plugin disables the fast path that bypasses the executor, so every statement is captured.
  deps.db = db.withPlugin(new DeduplicateJoinsPlugin())
  await act()
  deps.db = db
  DefaultQueryExecutor.prototype.executeQuery = executeQuery
  const plainly = async () => {
    for (const {sql, parameters} of seen) await rawQuery(db, sql, parameters)
  }
  return {count: seen.length, plainly}
}
