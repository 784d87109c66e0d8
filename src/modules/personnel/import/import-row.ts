// How one spreadsheet row of a personnel import is stored. Its values are encrypted, but queries can still see which
// columns the row affects.

import {decryptBytes, encryptBytes, type Keys, readJson} from '#lib'
import type {CellProblem, ImportRemark} from '#lib/tables'
import type {Day} from '#thai'
import {officialNameParts} from '../entry/name-history.ts'
import {type PersonnelColumnField, personnelWorkbookColumns} from '../workbook/columns.ts'
import type {ParsedOfficial} from '../workbook/reading.ts'
import type {FieldChange, ImportValue} from './import.ts'

/**
 * The data stored for one row of an import preview: the person's name and national ID, plus either a new official's
 * values, an existing official's changes, or the reasons for rejection.
 */
export type ImportRowContent = {
  name: string
  nationalId: string
  official?: ParsedOfficial
  changes?: FieldChange[]
  /** The retirement date before the import, present only if the import changes it. */
  retiresOn?: Day | null
  problems?: CellProblem[]
  warnings?: ImportRemark[]
}

const encryptionPurpose = (importId: string, row: number) => `import_row.content ${importId} ${row}`

export const encryptImportRow = (
  keys: Pick<Keys, 'file'>,
  importId: string,
  row: number,
  content: ImportRowContent,
): Buffer => encryptBytes(keys.file, encryptionPurpose(importId, row), Buffer.from(JSON.stringify(content)))

export const decryptImportRow = (
  keys: Pick<Keys, 'file'>,
  importId: string,
  row: number,
  sealed: Uint8Array,
): ImportRowContent =>
  readJson<ImportRowContent>(decryptBytes(keys.file, encryptionPurpose(importId, row), sealed).toString('utf8'))

/**
 * A bitmask of personnel workbook columns, in which bit 0 stands for the first column. The bits after the last column
 * are flags, such as `importRowWarningBit`.
 */
export type ColumnBitmask = number

const bits = new Map<string, ColumnBitmask>(
  personnelWorkbookColumns.flatMap(({field, heading}, at) => [[field, 1 << at] as const, [heading, 1 << at] as const]),
)

export const importRowWarningBit: ColumnBitmask = 1 << personnelWorkbookColumns.length

/**
 * The flag bit for a row that replaces a value which normally only orders change. Filling in an empty field does not
 * count.
 */
export const overwritesOrderManagedValueFlag: ColumnBitmask = 1 << (personnelWorkbookColumns.length + 1)

const changedByOrders = new Set<string>([
  'positionNumber',
  'positionTitle',
  'positionType',
  'positionLevel',
  'unitId',
  'salary',
  'status',
])

/** Whether these changes replace something that otherwise only orders change: post, pay or status. */
export const hasChangesRequiringPersonnelOrder = (changes: readonly {field: string; before: unknown}[]): boolean =>
  changes.some(({field, before}) => before !== null && changedByOrders.has(field))

/**
 * Returns the bit that represents a workbook column in a `ColumnBitmask` bitmask. `name` is the column's field name or
 * heading. Returns 0 for an unknown name.
 */
export const findColumnBit = (name: string): ColumnBitmask => bits.get(name) ?? 0

export const buildColumnBitmask = (names: Iterable<string>): ColumnBitmask => {
  let set = 0
  for (const name of names) set |= findColumnBit(name)
  return set
}

export const nameColumnsBitmask = buildColumnBitmask(officialNameParts)

/** The columns, apart from the name, whose values have a history and so change from a date. */
export const datedColumnsBitmask = buildColumnBitmask([...changedByOrders, 'personnelType', 'unit', 'group'])

export const listWorkbookColumnsInBitmask = (set: ColumnBitmask) =>
  personnelWorkbookColumns.filter((_column, at) => (set & (1 << at)) !== 0)

/** Looks up a unit's office name and group name, as written in a workbook. */
export type WorkbookUnitNameLookup = (unitId: string) => {office: string; group: string | null} | undefined

type CellChange = {field: PersonnelColumnField; before: ImportValue; after: ImportValue}

/** Converts field changes to changes of workbook cells. A unit spans two columns: office and group. */
export function listChangedCells(changes: readonly FieldChange[], namesOf: WorkbookUnitNameLookup): CellChange[] {
  return changes.flatMap(({field, before, after}): CellChange[] => {
    if (field !== 'unitId') return [{field, before, after}]
    const old = namesOf(String(before))
    const now = namesOf(String(after))
    const cells: CellChange[] = [
      {field: 'unit', before: old?.office ?? null, after: now?.office ?? null},
      {field: 'group', before: old?.group ?? null, after: now?.group ?? null},
    ]
    return cells.filter((cell) => cell.before !== cell.after)
  })
}
