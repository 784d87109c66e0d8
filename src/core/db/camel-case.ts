// The program writes names in camel case, the database in snake case.
import {CamelCasePlugin, type Dialect, type KyselyPlugin, type PluginTransformQueryArgs, type QueryId} from 'kysely'

/** Converts a column name from snake case to camel case. */
export const camelCase = (column: string): string =>
  column.replace(/_([a-z0-9])/g, (_, letter: string) => letter.toUpperCase())

const toRename = new WeakSet<QueryId>()

/**
 * Marks a query so that the compiler in `withSnakeCase` renames its identifiers while it writes the SQL. Kysely's own
 * plugin copies the whole query tree instead, which costs as much as building the query.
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

/** Converts a camel-case name to the snake case that the database uses. */
export const snakeCase = (name: string): string => plugin.snakeCase(name)

/** The internal method through which every Kysely compiler passes identifiers. Kysely's public interface omits it. */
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
