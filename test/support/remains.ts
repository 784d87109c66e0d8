import {sql} from 'kysely'
import {tablesOf} from '../../src/platform/db/dialect-tables.ts'
import type {Parts} from '../../src/platform/slice.ts'

/** Every row of every table as a line that begins with the table's name. */
export async function allRows({db}: Parts): Promise<string[]> {
  const lines: string[] = []
  for (const [name = ''] of (await tablesOf(db)).map((line) => line.split(' ')))
    for (const row of (await sql`select * from ${sql.table(name)}`.execute(db)).rows)
      lines.push(`${name} ${JSON.stringify(row)}`)
  return lines
}

/** The tables of those lines in which one of the texts stands. */
export const tablesAmong = (lines: string[], texts: string[]): string[] => [
  ...new Set(lines.filter((line) => texts.some((text) => line.includes(text))).map((line) => line.split(' ')[0] ?? '')),
]

/** The columns with such a name, as `table.column`. */
export async function columnsLike({db}: Parts, pattern: RegExp): Promise<string[]> {
  const tables = (await tablesOf(db)).map((line) => line.split(' '))
  return tables
    .flatMap(([name, ...columns]) => columns.map((each) => `${name}.${each}`))
    .filter((it) => pattern.test(it))
}
