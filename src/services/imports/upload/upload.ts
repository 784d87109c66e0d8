// A spreadsheet uploaded for import. The file is kept for some days, so that it can be parsed again after the uploader
// has answered questions about how to read it.
import {entity, type Reader, rowById} from '#core'
import {decryptFieldText, encryptFieldText, type Json, type Keys, readJson} from '#lib'
import type {ImportAnswers, TableReadReport} from '#lib/tables'
import type {FormValues} from '#web'
import type {ImportScope} from '../answer/answer.ts'

declare module '#core' {
  interface Database {
    sentTable: UploadedTableRow
  }
}

/**
 * The database row of an uploaded table. The row has the id of its file and is deleted with the file. `location` is the
 * result page. `draft` holds the answers not yet submitted, as JSON.
 */
export type UploadedTableRow = ImportScope & {
  id: string
  kind: string
  accountId: string | null
  location: string | null
  contentSealed: string
  draft: Json<FormValues> | null
  version: number
}

/** Values from the upload form that say what the table is for, such as a year or an order. */
export type ImportParameters = Readonly<Record<string, string>>

/** The encrypted part of an upload's row. `answers` apply to this file only. */
export type UploadContent = {
  name: string
  about: ImportParameters
  answers: ImportAnswers
  reading: TableReadReport | null
}

export type UploadedTable = UploadedTableRow & UploadContent

export const uploadedTablesPath = '/tables'
export const uploadedTablePath = (id: string): string => `${uploadedTablesPath}/${id}`

/**
 * The entity of uploaded tables. Each module lets users `read` their own uploads in its area, for as long as they may
 * upload such tables.
 */
export const uploadedTables = entity('sentTable', {
  subject: 'SentTable',
  event: 'table.sent',
  own: ['version'],
  name: null,
  // No column values go into the audit trail, because they include names and other data from the uploaded file.
  unlogged: 'all',
  page: {label: 'table.sent.one', href: uploadedTablePath, confidential: true},
})

const purpose = 'sent_table.content'

export const encryptUploadContent = (keys: Keys, {name, about, answers, reading}: UploadContent): string =>
  encryptFieldText(keys, purpose, JSON.stringify({name, about, answers, reading}))

/** Decrypts an upload's row. Returns null if the encryption key is lost. */
export function decryptUpload(keys: Keys, row: UploadedTableRow): UploadedTable | null {
  try {
    return {...row, ...readJson<UploadContent>(decryptFieldText(keys, purpose, row.contentSealed))}
  } catch {
    return null
  }
}

/**
 * Loads and decrypts an upload. Returns null if the file is deleted, or was uploaded before Mukda stored answers. The
 * caller must check the permission.
 */
export async function findUploadedTable(
  {db, keys}: {db: Reader; keys: Keys},
  id: string | null,
): Promise<UploadedTable | null> {
  const row = id === null ? null : await rowById(db, 'sentTable', id)
  return row ? decryptUpload(keys, row) : null
}
