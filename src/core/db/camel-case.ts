// The program writes names in camel case, the database in snake case.
import {CamelCasePlugin, type Dialect, type KyselyPlugin, type PluginTransformQueryArgs, type QueryId} from 'kysely'

/** A column's name as the program writes it. */
export const camelCase = (column: string): string =>
  column.replace(/_([a-z0-9])/g, (_, letter: string) => letter.toUpperCase())

const toRename = new WeakSet<QueryId>()

/**
 * Kysely's plugin copies the whole tree of a query to rename its identifiers, which costs as much as building it. This
 * one only marks the query, and the compiler of `withSnakeCase` renames them as it writes them.
 */
class MarkingPlugin extends CamelCasePlugin {
  override transformQuery({node, queryId}: PluginTransformQueryArgs) {
    toRename.add(queryId)
    return node
  }

  override snakeCase(name: string): string {
    return super.snakeCase(name)
  }
}

const plugin = new MarkingPlugin()

export const camelCasePlugin: KyselyPlugin = plugin

/** A name as the database writes it. */
export const snakeCase = (name: string): string => plugin.snakeCase(name)

/** Every compiler of Kysely passes each identifier through this method, which its interface does not name. */
type Sanitizing = {sanitizeIdentifier(name: string): string}

export const withSnakeCase = (dialect: Dialect): Dialect => ({
  createAdapter: () => dialect.createAdapter(),
  createDriver: () => dialect.createDriver(),
  createIntrospector: (db) => dialect.createIntrospector(db),
  createQueryCompiler() {
    const plain = dialect.createQueryCompiler()
    const renaming = dialect.createQueryCompiler()
    const sanitizing = renaming as unknown as Sanitizing
    const sanitize = sanitizing.sanitizeIdentifier.bind(renaming)
    sanitizing.sanitizeIdentifier = (name) => sanitize(snakeCase(name))
    return {compileQuery: (node, queryId) => (toRename.has(queryId) ? renaming : plain).compileQuery(node, queryId)}
  },
})
