import type {Json} from '#lib'
import type {CellProblem, ImportRemark} from '#lib/tables'
import type {ConflictingImportRow, ImportOutcome, ImportState} from './import.ts'

declare module '#core' {
  interface Database {
    import: ImportTable
    importRow: ImportRowTable
  }
}

/**
 * One import of a personnel workbook. `fileName` is encrypted. `unitId` is the unit that the uploader manages, or null
 * if they manage several. `columnsChanged` and `columnsRefused` have one bit per workbook column. `problems` lists
 * errors in the headings, `warnings` lists remarks about the file, and `touched` lists conflicting rows; all three are
 * JSON.
 */
export type ImportTable = {
  id: string
  fileName: string
  fileId: string | null
  accountId: string | null
  accountName: string
  unitId: string | null
  state: ImportState
  jobId: string | null
  rowsRead: number
  created: number
  changed: number
  unchanged: number
  refused: number
  warned: number
  columnsChanged: number
  columnsRefused: number
  problems: Json<CellProblem[]> | null
  warnings: Json<ImportRemark[]> | null
  touched: Json<{count: number; rows: ConflictingImportRow[]}> | null
  /** The names of the sheets that were read, as JSON. */
  sheets: Json<string[]> | null
  uploadedAt: string
  readAt: string | null
  appliedAt: string | null
  appliedByName: string | null
  reversedAt: string | null
  reversedByName: string | null
  expiresAt: string
  version: number
}

/** One row of the file. `officialVersion` is the version that the preview saw. `content` is encrypted. */
export type ImportRowTable = {
  importId: string
  sheetRow: number
  outcome: ImportOutcome
  columnsTouched: number
  officialId: string | null
  officialVersion: number | null
  content: Uint8Array
}
