// The queries for imports and their rows.
import {sql} from 'kysely'
import {type Ability, entity, insertMany, type Reader, readInBatches, type Writer} from '#core'
import {leftServiceStatus} from '../official/official-status.ts'
import {type ConflictingImportRow, type ImportOutcome, importPath} from './import.ts'
import {type ColumnBitmask, overwritesOrderManagedValueFlag} from './import-row.ts'
import type {ImportRowTable, ImportTable} from './tables.ts'

export const personnelImports = entity('import', {
  subject: 'Import',
  event: 'personnel.import',
  own: ['version'],
  name: null,
  page: {label: 'import.record', href: importPath, confidential: true},
  // No values go into the audit trail, because an import is deleted with its file after some days.
  unlogged: 'all',
})

export const insertImport = (db: Writer, row: ImportTable) => db.insertInto('import').values(row).execute()

/** The imports that the reader may read, newest first, beginning after the id `before`. */
export const listVisibleImports = (
  db: Reader,
  ability: Ability,
  before: string | null,
  limit: number,
): Promise<ImportTable[]> =>
  personnelImports
    .all(db, ability)
    .$if(before !== null, (query) => query.where('id', '<', before ?? ''))
    .orderBy('id', 'desc')
    .limit(sql.lit(limit))
    .execute()

export const listExpiredImports = (db: Reader, now: string, limit: number): Promise<ImportTable[]> =>
  db.selectFrom('import').selectAll().where('expiresAt', '<=', now).orderBy('expiresAt').limit(sql.lit(limit)).execute()

export const insertImportRows = (db: Writer, rows: ImportRowTable[]): Promise<void> => insertMany(db, 'importRow', rows)

/** Deletes up to `atOnce` rows, beginning with the first. @returns how many were deleted */
export async function deleteImportRows(db: Writer, importId: string, atOnce: number): Promise<number> {
  const last = await db
    .selectFrom('importRow')
    .select('sheetRow')
    .where('importId', '=', importId)
    .orderBy('sheetRow')
    .limit(sql.lit(atOnce))
    .execute()
  if (last.length === 0) return 0
  await db
    .deleteFrom('importRow')
    .where('importId', '=', importId)
    .where('sheetRow', '<=', last.at(-1)?.sheetRow ?? 0)
    .execute()
  return last.length
}

export type ImportRowQuery = {
  outcomes: readonly ImportOutcome[]
  /**
   * A bitmask of workbook columns. Only import rows that affect at least one of these columns are selected. Pass 0 to
   * select all rows.
   */
  touched: ColumnBitmask
  /** Only rows after this row number of the sheet. */
  after: number
  limit: number
}

/** Selects rows of an import in sheet order. For a single outcome, one index covers all the conditions. */
export const selectImportRows = (
  db: Reader,
  importId: string,
  {outcomes, touched, after, limit}: ImportRowQuery,
): Promise<ImportRowTable[]> =>
  db
    .selectFrom('importRow')
    .selectAll()
    .where('importId', '=', importId)
    .where('sheetRow', '>', after)
    .$if(outcomes.length > 0, (query) => query.where('outcome', 'in', outcomes as ImportOutcome[]))
    .$if(touched !== 0, (query) => query.where(sql<boolean>`(columns_touched & ${sql.lit(touched)}) <> 0`))
    .orderBy('sheetRow')
    .limit(sql.lit(limit))
    .execute()

/** Counts the rows of an import that change a field which normally only orders change. */
export async function countOrderControlledChangeRows(db: Reader, importId: string): Promise<number> {
  const {rows} = await db
    .selectFrom('importRow')
    .select(({fn}) => fn.countAll<number>().as('rows'))
    .where('importId', '=', importId)
    .where('outcome', '=', 'changed')
    .where(sql<boolean>`(columns_touched & ${sql.lit(overwritesOrderManagedValueFlag)}) <> 0`)
    .executeTakeFirstOrThrow()
  return Number(rows)
}

/**
 * Finds the import rows whose official has been changed by something other than the import, in sheet order. `grown` is
 * how much the official's version should have risen since the preview: 0 before the import is applied, and 1
 * afterwards. New officials have version 0 in a preview.
 */
export async function selectConflictingImportRows(
  db: Reader,
  importId: string,
  {outcomes, grown, limit}: {outcomes: ImportOutcome[]; grown: 0 | 1; limit: number},
): Promise<ConflictingImportRow[]> {
  const rows = await db
    .selectFrom('importRow')
    .leftJoin('official', 'official.id', 'importRow.officialId')
    .select(['importRow.sheetRow', 'importRow.officialId'])
    .where('importRow.importId', '=', importId)
    .where('importRow.outcome', 'in', outcomes)
    .where((where) =>
      where.or([
        where('official.id', 'is', null),
        where('official.version', '<>', sql<number>`import_row.official_version + ${sql.lit(grown)}`),
      ]),
    )
    .orderBy('importRow.sheetRow')
    .limit(sql.lit(limit))
    .execute()
  return rows.map(({sheetRow, officialId}) => ({row: sheetRow, officialId: officialId ?? ''}))
}

export function selectServingOfficialsInUnits(db: Reader, unitIds: string[]) {
  const serving = db
    .selectFrom('official')
    .select(['id', 'unitId', 'nationalIdIndex'])
    .where('status', '<>', leftServiceStatus)
  return readInBatches(unitIds, (batch) => serving.where('unitId', 'in', batch))
}
