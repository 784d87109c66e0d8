// Converts planned import rows to stored preview rows, and counts their outcomes.
import {type Keys, newId} from '#lib'
import type {ImportRemark} from '#lib/tables'
import {recalculateOfficialColumns} from '../official/official-row.ts'
import type {OfficialsWorkbookParseResult, RejectedOfficialRow} from '../workbook/reading.ts'
import type {ImportCounts} from './import.ts'
import type {PlannedImportRow} from './import-match.ts'
import {formatImportedName} from './import-plan.ts'
import {
  buildColumnBitmask,
  type ColumnBitmask,
  encryptImportRow,
  hasChangesRequiringPersonnelOrder,
  type ImportRowContent,
  importRowWarningBit,
  listChangedCells,
  overwritesOrderManagedValueFlag,
  type WorkbookUnitNameLookup,
} from './import-row.ts'
import type {ImportRowTable} from './tables.ts'

type DraftContext = {
  keys: Pick<Keys, 'file'>
  importId: string
  namesOf: WorkbookUnitNameLookup
  /** The warnings from parsing the workbook, by row number. */
  warnings: ReadonlyMap<number, ImportRemark[]>
  /**
   * Set if the import is applied immediately. A new official's values then need not be saved in the preview row for
   * later.
   */
  atOnce?: boolean
}

export const groupImportWarningsByRow = ({warnings}: OfficialsWorkbookParseResult) =>
  Map.groupBy(warnings, ({row}) => row ?? 0)

/**
 * Builds the stored preview row for a planned row. A new official gets an id now, so that exactly what was previewed is
 * applied.
 */
export function buildImportRow(planned: PlannedImportRow, context: DraftContext): ImportRowTable {
  const {row, nationalId} = planned
  const warnings = [...(context.warnings.get(row) ?? []), ...planned.warnings]
  const more = warnings.length > 0 ? {warnings} : {}
  if (planned.outcome === 'refused')
    return toImportRow(planned, {name: planned.name, nationalId, problems: planned.problems, ...more}, context)
  if (planned.outcome === 'created') {
    const {official} = planned
    const waiting = context.atOnce ? {} : {official}
    return toImportRow(planned, {name: formatImportedName(official), nationalId, ...waiting, ...more}, context, {
      id: newId(),
      version: 0,
    })
  }
  const {stored} = planned
  const name = formatImportedName(stored)
  if (planned.outcome === 'unchanged') return toImportRow(planned, {name, nationalId, ...more}, context, stored)
  const {retiresOn} = stored
  const isOther = recalculateOfficialColumns(stored, planned.values).retiresOn !== retiresOn
  const content = {name, nationalId, changes: planned.changes, ...(isOther ? {retiresOn} : {}), ...more}
  return toImportRow(planned, content, context, stored)
}

/**
 * Builds the stored preview row for a row that could not be parsed. Its cells are not copied from the uploaded file.
 */
export const buildRejectedImportRow = (
  {row, name, nationalId, problems}: RejectedOfficialRow,
  context: DraftContext,
): ImportRowTable => toImportRow({row, outcome: 'refused'}, {name, nationalId, problems: [...problems]}, context)

function toImportRow(
  {row, outcome}: Pick<PlannedImportRow, 'row' | 'outcome'>,
  content: ImportRowContent,
  {keys, importId, namesOf}: DraftContext,
  official: {id: string; version: number} | null = null,
): ImportRowTable {
  const cells = content.changes ? listChangedCells(content.changes, namesOf).map(({field}) => field) : []
  const refused = content.problems?.map(({column}) => column) ?? []
  return {
    importId,
    sheetRow: row,
    outcome,
    columnsTouched:
      buildColumnBitmask([...cells, ...refused]) |
      (content.warnings ? importRowWarningBit : 0) |
      (hasChangesRequiringPersonnelOrder(content.changes ?? []) ? overwritesOrderManagedValueFlag : 0),
    officialId: official?.id ?? null,
    officialVersion: official?.version ?? null,
    content: encryptImportRow(keys, importId, row, content),
  }
}

const flagBits = importRowWarningBit | overwritesOrderManagedValueFlag

export type ImportTally = ImportCounts & {warned: number; columnsChanged: ColumnBitmask; columnsRefused: ColumnBitmask}

export const createEmptyImportTally = (): ImportTally => ({
  created: 0,
  changed: 0,
  unchanged: 0,
  refused: 0,
  warned: 0,
  columnsChanged: 0,
  columnsRefused: 0,
})

export function addToImportTally(tally: ImportTally, drafts: readonly ImportRowTable[]): void {
  for (const {outcome, columnsTouched} of drafts) {
    tally[outcome] += 1
    if (columnsTouched & importRowWarningBit) tally.warned += 1
    if (outcome === 'changed') tally.columnsChanged |= columnsTouched & ~flagBits
    if (outcome === 'refused') tally.columnsRefused |= columnsTouched & ~flagBits
  }
}
