// Generic row queries that work on any table. They check no permissions.
import {type Kysely, type SelectQueryBuilder, type StringReference, sql} from 'kysely'
import type {Database, Reader, Writer} from './database.ts'

export type TableName = keyof Database & string

/** Casts the database to a loosely typed one, for queries whose table is known only at run time. */
export const asUntypedDatabase = (db: Reader) => db as unknown as Kysely<{any: Record<string, unknown>}>

export const rowById = <T extends TableName>(db: Reader, table: T, id: string) =>
  asUntypedDatabase(db)
    .selectFrom(table as 'any')
    .selectAll()
    .where('id', '=', id)
    .executeTakeFirst() as Promise<Database[T] | undefined>

/** Updates a locked row and increments its version, if it has one. The caller must record the audit event. */
export const updateRow = <T extends TableName>(
  db: Writer,
  table: T,
  row: {id: string},
  changes: Partial<Database[T]>,
) =>
  asUntypedDatabase(db)
    .updateTable(table as 'any')
    .set({...changes, ...('version' in row ? {version: Number(row.version) + 1} : {})})
    .where('id', '=', row.id)
    .execute()

/** Selects a batch of records: either by ID, or the next `limit` records after the ID `after`. */
export type RecordBatchSelector = {ids: string[]} | {after: string | null; limit: number}

/**
 * Runs `query` for one batch of records, sorted by the column `id`. The batch is either a list of IDs, or the next
 * `limit` rows after a given ID.
 */
export function readBatch<Tables, From extends keyof Tables, Row>(
  query: SelectQueryBuilder<Tables, From, Row>,
  id: NoInfer<StringReference<Tables, From>>,
  batch: RecordBatchSelector,
) {
  const column = sql.ref<string>(id)
  const ordered = query.orderBy(column)
  if ('ids' in batch) return ordered.where(column, 'in', batch.ids.length > 0 ? batch.ids : ['']).execute()
  return ordered
    .where(column, '>', batch.after ?? '')
    .limit(sql.lit(batch.limit))
    .execute()
}
