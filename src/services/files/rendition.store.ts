import {lockRow, type Reader, type Writer} from '#core'
import type {RenditionTable} from './tables.ts'

export type Rendition = Omit<RenditionTable, 'text' | 'searchText'>

/** By the ids of those files that have one. */
export async function renditionsOf(db: Reader, files: readonly {id: string}[]): Promise<Map<string, Rendition>> {
  if (files.length === 0) return new Map()
  const ids = files.map(({id}) => id)
  const rows = await db
    .selectFrom('fileRendition')
    .select(['fileId', 'outcome', 'pages', 'chunks'])
    .where('fileId', 'in', ids)
    .execute()
  return new Map(rows.map((row) => [row.fileId, row]))
}

export const lockedFile = (db: Writer, id: string) =>
  lockRow(db, db.selectFrom('file').selectAll().where('id', '=', id)).executeTakeFirst()

export const addRendition = (db: Writer, row: RenditionTable) => db.insertInto('fileRendition').values(row).execute()

export const forgetText = (db: Writer, fileId: string) =>
  db.updateTable('fileRendition').set({text: null, searchText: null}).where('fileId', '=', fileId).execute()
