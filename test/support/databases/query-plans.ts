import {CompiledQuery, type Kysely} from 'kysely'
import {type Database, isDatabaseServer} from '#core'

/** Records the queries of a database and their query plans, with one line per step. */
export function watchQueryPlans(db: Kysely<Database>) {
  const asked: CompiledQuery[] = []
  const watched = db.withPlugin({
    transformQuery: ({node, queryId}) => {
      asked.push(db.getExecutor().compileQuery(node as never, queryId))
      return node
    },
    transformResult: async ({result}) => result,
  })
  // Cached queries are already compiled and bypass plugins, so record them separately.
  const plain = db.withoutPlugins()
  const executeQuery: typeof plain.executeQuery = (query) => {
    if (asked.at(-1)?.sql !== (query as CompiledQuery).sql) asked.push(query as CompiledQuery)
    return plain.executeQuery(query)
  }
  Object.assign(watched, {withoutPlugins: () => ({executeQuery})})
  return {db: watched, plans: async () => Promise.all(asked.map((query) => planOf(db, query)))}
}

type Step = {detail?: string; table?: string; key?: string | null; type?: string; Extra?: string}

async function planOf(db: Kysely<Database>, {sql, parameters}: CompiledQuery): Promise<string[]> {
  const server = isDatabaseServer(db)
  const ask = CompiledQuery.raw(`${server ? 'explain' : 'explain query plan'} ${sql}`, [...parameters])
  const {rows} = await db.withoutPlugins().executeQuery<Step>(ask)
  return rows.map(({detail, table, key, type, Extra}) => detail ?? `${table} ${type} ${key} ${Extra}`)
}
