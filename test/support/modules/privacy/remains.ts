// Searches all tables of the database, so that tests can check what data remains after a deletion.
import {sql} from 'kysely'
import {type Deps, readSchemaLines} from '#core'

/** Every row of every table, as JSON. */
export async function dumpRowsByTable({db}: Deps): Promise<Map<string, string[]>> {
  const all = new Map<string, string[]>()
  for (const [name = ''] of (await readSchemaLines(db)).map((line) => line.split(' '))) {
    const {rows} = await sql`select * from ${sql.table(name)}`.execute(db)
    all.set(name, rows.map((row) => JSON.stringify(row)).sort())
  }
  return all
}

/** Returns the rows of all tables that contain a text, each as a line that begins with the table's name. */
export async function findRowsContaining(deps: Deps, text = ''): Promise<string[]> {
  const lines = [...(await dumpRowsByTable(deps))].flatMap(([name, rows]) => rows.map((row) => `${name} ${row}`))
  return lines.filter((line) => line.includes(text)).sort()
}

/**
 * Returns the names of the tables whose rows in `lines` contain one of the texts. `lines` comes from
 * `findRowsContaining`.
 */
export const tablesOfMatchingRows = (lines: string[], texts: string[]): string[] => [
  ...new Set(lines.filter((line) => texts.some((text) => line.includes(text))).map((line) => line.split(' ')[0] ?? '')),
]

export const findTablesContaining = async (deps: Deps, text: string) =>
  tablesOfMatchingRows(await findRowsContaining(deps), [text])

/** Lists the columns whose name in the form `table.column` matches the pattern. */
export async function findColumnsMatching({db}: Deps, pattern: RegExp): Promise<string[]> {
  const tables = (await readSchemaLines(db)).map((line) => line.split(' '))
  return tables
    .flatMap(([name, ...columns]) => columns.map((each) => `${name}.${each}`))
    .filter((it) => pattern.test(it))
}

/** Lists the tables that have a foreign key to any of these tables. Works only on SQLite. */
export async function findReferencingTables({db}: Deps, tables: readonly string[]): Promise<string[]> {
  const {rows} = await sql<{name: string}>`select distinct it.name from sqlite_schema as it,
    pragma_foreign_key_list(it.name) as key where key."table" in (${sql.join(tables)}) order by 1`.execute(db)
  return rows.map(({name}) => name)
}
