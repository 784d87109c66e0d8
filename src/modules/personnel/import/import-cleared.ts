// Counts the stored values that empty cells would delete, so that the preview can warn before anything is written.
import type {Remark} from '#lib/tables'
import {headingOf} from '../workbook/columns.ts'
import type {Planned} from './import-match.ts'
import {cellsChanged, type UnitNames} from './import-row.ts'

export const clearedKey = 'import.cleared'

export function clearing(namesOf: UnitNames) {
  const counts = new Map<string, number>()
  return {
    add(planned: readonly Planned[]): void {
      for (const row of planned) {
        const cells = row.outcome === 'changed' ? cellsChanged(row.changes, namesOf) : []
        // Some values are expected to be cleared: the group when the office changes, and the position type and level
        // when the staff category changes.
        const follows = (field: string) =>
          cells.some(
            (each) => each.field === (field === 'group' ? 'unit' : /Type|Level/.test(field) && 'personnelType'),
          )
        for (const {field, after} of cells)
          if (after === null && !follows(field)) counts.set(headingOf(field), (counts.get(headingOf(field)) ?? 0) + 1)
      }
    },
    remarks: (): Remark[] =>
      [...counts].map(([column, count]) => ({column, problem: {key: clearedKey, values: {column, count}}})),
  }
}
