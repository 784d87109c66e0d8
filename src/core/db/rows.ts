// Statements that are alike for every table. They check no permission.
import {type Kysely, type SelectQueryBuilder, type StringReference, sql} from 'kysely'
import type {Database, Reader, Writer} from './database.ts'

export type Table = keyof Database & string

/** Any table, for statements over columns that all of them have. */
export const anyTable = (db: Reader) => db as unknown as Kysely<{any: Record<string, unknown>}>

export const rowById = <T extends Table>(db: Reader, table: T, id: string) =>
  anyTable(db)
    .selectFrom(table as 'any')
    .selectAll()
    .where('id', '=', id)
    .executeTakeFirst() as Promise<Database[T] | undefined>

/** Changes a locked row and counts up its version, if it has one. The caller records the event. */
export const updateRow = <T extends Table>(db: Writer, table: T, row: {id: string}, changes: Partial<Database[T]>) =>
  anyTable(db)
    .updateTable(table as 'any')
    .set({...changes, ...('version' in row ? {version: Number(row.version) + 1} : {})})
    .where('id', '=', row.id)
    .execute()

/** Some records by their ids, or the next `limit` of all. */
export type Batch = {ids: string[]} | {after: string | null; limit: number}

/** The rows of `query` that are in the batch, in order of the column `id`. */
export function readBatch<Tables, From extends keyof Tables, Row>(
  query: SelectQueryBuilder<Tables, From, Row>,
  id: NoInfer<StringReference<Tables, From>>,
  batch: Batch,
) {
  const column = sql.ref<string>(id)
  const ordered = query.orderBy(column)
  if ('ids' in batch) return ordered.where(column, 'in', batch.ids.length > 0 ? batch.ids : ['']).execute()
  return ordered
    .where(column, '>', batch.after ?? '')
    .limit(sql.lit(batch.limit))
    .execute()
}
