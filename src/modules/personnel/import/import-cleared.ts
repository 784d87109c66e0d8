// Counts the stored values that empty cells would delete, so that the preview can warn before anything is written.
import type {ImportRemark} from '#lib/tables'
import {personnelColumnHeading} from '../workbook/columns.ts'
import type {PlannedImportRow} from './import-match.ts'
import {listChangedCells, type WorkbookUnitNameLookup} from './import-row.ts'

export const clearedValuesMessageKey = 'import.cleared'

export function createClearedValueCounter(namesOf: WorkbookUnitNameLookup) {
  const counts = new Map<string, number>()
  return {
    add(planned: readonly PlannedImportRow[]): void {
      for (const row of planned) {
        const cells = row.outcome === 'changed' ? listChangedCells(row.changes, namesOf) : []
        // Some values are expected to be cleared: the group when the office changes, and the position type and level
        // when the staff category changes.
        const follows = (field: string) =>
          cells.some(
            (each) => each.field === (field === 'group' ? 'unit' : /Type|Level/.test(field) && 'personnelType'),
          )
        for (const {field, after} of cells)
          if (after === null && !follows(field))
            counts.set(personnelColumnHeading(field), (counts.get(personnelColumnHeading(field)) ?? 0) + 1)
      }
    },
    remarks: (): ImportRemark[] =>
      [...counts].map(([column, count]) => ({
        column,
        problem: {key: clearedValuesMessageKey, values: {column, count}},
      })),
  }
}
