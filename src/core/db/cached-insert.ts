// Inserts and updates whose SQL is built only once, because building a statement again costs more than running it.
import type {CompiledQuery, Insertable} from 'kysely'
import {sumValueLengths, yieldToEventLoop} from './batches.ts'
import {markStatementReusable} from './cached-texts.ts'
import type {Database, Writer} from './database.ts'
import {buildBulkUpdateSql, buildUpsertClause, isDatabaseServer} from './dialect.ts'

const cache = new Map<string, CompiledQuery>()

/**
 * Inserts one row with cached SQL, for tables that are written very often. All rows of the table must have the same
 * columns.
 */
export async function insertRowWithCachedSql<T extends keyof Database & string>(
  db: Writer,
  table: T,
  row: Insertable<Database[T]>,
): Promise<void> {
  const key = `${isDatabaseServer(db)} ${table}`
  let query = cache.get(key)
  if (!query) {
    query = db
      .insertInto(table)
      .values(row as never)
      .compile()
    cache.set(key, query)
  }
  await db.executeQuery({...query, parameters: Object.values(row as object)})
}

/** The maximum number of rows written in one statement. */
export const maxBatchRows = 250

/** After a batch of at least this many rows, the writer yields to the event loop so that other requests can run. */
const yieldAfterRows = 100

type Rows<T extends keyof Database> = readonly Insertable<Database[T]>[]

/**
 * Inserts many rows in few statements. The SQL for one row is repeated, because building it row by row costs more than
 * running it. All rows must have the same columns in the same order. Other requests can run between batches.
 */
export const insertMany = <T extends keyof Database & string>(db: Writer, table: T, rows: Rows<T>): Promise<void> =>
  writeMany(db, table, rows, () => '')

/** Like `insertMany`, but overwrites rows that already exist. The first column is the key. */
export const upsertManyRows = <T extends keyof Database & string>(db: Writer, table: T, rows: Rows<T>): Promise<void> =>
  writeMany(db, table, rows, ([key = '', ...others]) => buildUpsertClause(db, key, others))

/** The old and the new version of a row, with the same columns. The first column identifies the row. */
type Change<T extends keyof Database> = {row: Insertable<Database[T]>; next: Insertable<Database[T]>}

type Fields = Record<string, unknown>

/**
 * Updates many rows in few statements. Only columns that changed in at least one row are written, so that the indexes
 * of other columns stay untouched.
 */
export async function updateManyRows<T extends keyof Database & string>(
  db: Writer,
  table: T,
  changes: readonly Change<T>[],
): Promise<void> {
  const [key = '', ...others] = Object.keys(changes[0]?.next ?? {})
  const changed = others.filter((name) =>
    changes.some(({row, next}) => (row as Fields)[name] !== (next as Fields)[name]),
  )
  if (changed.length === 0) return
  const written = [key, ...changed]
  const one = db
    .updateTable(table as 'official')
    .set(Object.fromEntries(written.map((name) => [name, 0])) as never)
    .compile()
  const [, target = '', columns] = /^update (\S+) set (.*)$/s.exec(one.sql) ?? []
  if (columns === undefined) throw new Error(`no update: ${one.sql}`)
  const names = columns.split(', ').map((column) => column.replace(/ = \?$/, ''))
  for (let from = 0; from < changes.length; from += maxBatchRows) {
    const batch = changes.slice(from, from + maxBatchRows)
    const parameters = batch.flatMap(({next}) => written.map((name) => (next as Fields)[name]))
    await db.executeQuery({...one, sql: buildBulkUpdateSql(db, target, names, batch.length), parameters})
    if (batch.length >= yieldAfterRows) await yieldToEventLoop()
  }
}

/** The total length of the texts in one statement, which keeps it well below the 16 MB that MariaDB takes by default. */
const maxBatchLength = 2_000_000

/** Yields the rows' values in batches. A row that exceeds `maxBatchLength` is a batch of its own. */
function* splitIntoBatches(rows: readonly object[]): Generator<unknown[][]> {
  let batch: unknown[][] = []
  let batchLength = 0
  for (const row of rows) {
    const values = Object.values(row)
    const length = sumValueLengths(values)
    if (batch.length === maxBatchRows || (batch.length > 0 && batchLength + length > maxBatchLength)) {
      yield batch
      batch = []
      batchLength = 0
    }
    batch.push(values)
    batchLength += length
  }
  yield batch
}

async function writeMany<T extends keyof Database & string>(
  db: Writer,
  table: T,
  rows: Rows<T>,
  ending: (columns: string[]) => string,
): Promise<void> {
  const [first] = rows
  if (!first) return
  const one = db
    .insertInto(table)
    .values(first as never)
    .compile()
  const [, head = '', columns = '', tuple] = /^(.*\((.*)\) values )(\(.*\))$/s.exec(one.sql) ?? []
  if (tuple === undefined) throw new Error(`no insert: ${one.sql}`)
  const end = ending(columns.split(', '))
  for (const batch of splitIntoBatches(rows)) {
    const sql = `${head}${tuple}${`, ${tuple}`.repeat(batch.length - 1)}${end}`
    // All full batches have the same SQL, so reuse its prepared statement. A database server takes about as long to
    // parse a statement of this size as to store its rows.
    if (batch.length === maxBatchRows) markStatementReusable(sql)
    await db.executeQuery({...one, sql, parameters: batch.flat()})
    if (batch.length >= yieldAfterRows) await yieldToEventLoop()
  }
}
