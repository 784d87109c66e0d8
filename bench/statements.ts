import {type CompiledQuery, DeduplicateJoinsPlugin, DefaultQueryExecutor} from 'kysely'
import {type Deps, rawQuery} from '#core'

/** The statements that `act` reads with, and a way to run just these. */
export async function statementsOf(deps: Deps, act: () => Promise<unknown>) {
  const {db} = deps
  const seen: CompiledQuery[] = []
  const {executeQuery} = DefaultQueryExecutor.prototype
  DefaultQueryExecutor.prototype.executeQuery = function (this: DefaultQueryExecutor, query) {
    seen.push(query)
    return executeQuery.call(this, query) as never
  }
  // with a plugin, no statement is read at once past the executor
  deps.db = db.withPlugin(new DeduplicateJoinsPlugin())
  await act()
  deps.db = db
  DefaultQueryExecutor.prototype.executeQuery = executeQuery
  const plainly = async () => {
    for (const {sql, parameters} of seen) await rawQuery(db, sql, parameters)
  }
  return {count: seen.length, plainly}
}
