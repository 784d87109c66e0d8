// Reads `migrations/schema.sql`, the generated file that holds what all migrations make of an empty embedded database.
// `test/core/db/form.server.db.test.ts` regenerates the file.
import {once, readText} from '#lib'

const file = new URL('../../../migrations/schema.sql', import.meta.url)

/** The names of the migrations that the file stands for, and the statements that create their result. */
export function readSchemaFile(): {migrations: string[]; statements: string[]} {
  const [head = '', ...statements] = readText(file).trim().split('\n\n')
  return {migrations: head.match(/(?<=^-- )\d{4}-.*/gm) ?? [], statements}
}

/** Whether a table holds Mukda's data, and not the bookkeeping of migrations or of the cache. */
export const isDataTable = (name: string): boolean => !/^(sqlite_|kysely_|migration_lease$|table_change$)/.test(name)

/** One line for each table that the migrations make: its name and its columns, sorted alphabetically. */
export const expectedSchemaLines = once(() =>
  readSchemaFile()
    .statements.flatMap((statement) => {
      const name = /^CREATE TABLE IF NOT EXISTS "?(\w+)/.exec(statement)?.[1]
      if (!name || !isDataTable(name)) return []
      const columns = [...statement.matchAll(/[(,]\s+"?(\w+)"? (?:text|integer|blob)\b/g)].map(([, column]) => column)
      return [name, ...columns.sort()].join(' ')
    })
    .sort(),
)

/** The columns that the migrations give a table. */
export const columnsOfTable = (name: string): string[] | null =>
  expectedSchemaLines()
    .find((line) => line.startsWith(`${name} `))
    ?.split(' ')
    .slice(1) ?? null
