// Compares a database's actual tables and columns with those that the migrations create. This detects manual changes
// and databases created by a development version, which the list of applied migrations would not reveal.

import {sql} from 'kysely'
import type {Reader} from './database.ts'
import {isDatabaseServer} from './dialect.ts'
import {expectedSchemaLines, isDataTable} from './schema-file.ts'

/** One line for each table: its name and its columns. Tables and columns are sorted alphabetically. */
export async function readSchemaLines(db: Reader): Promise<string[]> {
  const query = isDatabaseServer(db)
    ? sql<{t: string; c: string}>`select table_name as t, column_name as c from information_schema.columns
        where table_schema = database()`
    : sql<{t: string; c: string}>`select those.name as t, columns.name as c
        from sqlite_master as those join pragma_table_info(those.name) as columns where those.type = 'table'`
  const {rows} = await query.execute(db)
  const tables = Map.groupBy(rows, ({t}) => t)
  const own = [...tables.keys()].filter(isDataTable)
  return own.sort().map((name) => [name, ...(tables.get(name) ?? []).map(({c}) => c).sort()].join(' '))
}

/**
 * Checks that the database has every table and column that the migrations create.
 * @throws Error that lists what is missing, with advice
 */
export async function assertSchemaComplete(db: Reader): Promise<void> {
  const missing = listMissingSchemaParts(await readSchemaLines(db), expectedSchemaLines())
  if (missing.length === 0) return
  const some = missing.slice(0, 5).join(', ') + (missing.length > 5 ? ` and ${missing.length - 5} more` : '')
  throw new Error(
    `this database was made by a version before the first release, or changed by hand: it has no ${some}. ` +
      'Nothing was changed in it. Open it with the version that made it, export its data there, and import them into a new database',
  )
}

/**
 * Lists the expected tables and columns that are missing. Extra columns, added by a later version or an administrator,
 * are harmless and ignored.
 */
function listMissingSchemaParts(there: readonly string[], wanted: readonly string[]): string[] {
  const known = new Map(there.map((line) => line.split(' ')).map(([name = '', ...columns]) => [name, new Set(columns)]))
  return wanted.flatMap((line) => {
    const [name = '', ...columns] = line.split(' ')
    const own = known.get(name)
    if (!own) return [`table ${name}`]
    return columns.filter((column) => !own.has(column)).map((column) => `column ${name}.${column}`)
  })
}
