// Counts the stored values that an import would delete, so that the preview can warn before anything is written.
import type {ImportRemark} from '#lib/tables'
import {personnelColumnHeading} from '../workbook/columns.ts'
import type {PlannedImportRow} from './import-match.ts'
import {listChangedCells, type WorkbookUnitNameLookup} from './import-row.ts'

/** The messages about deleted values. An empty cell deletes in a whole workbook, but only a dash in a sheet of updates. */
const messageKeys = {
  empty: {remark: 'import.cleared', title: 'import.page.cleared', effect: 'import.apply.cleared'},
  dash: {remark: 'import.dashed', title: 'import.page.dashed', effect: 'import.apply.dashed'},
}

/** Returns undefined for a remark that is not about deleted values. */
export const findClearedValueMessages = ({problem}: ImportRemark) =>
  Object.values(messageKeys).find(({remark}) => remark === problem.key)

export function createClearedValueCounter(namesOf: WorkbookUnitNameLookup, isUpdate = false) {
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
        problem: {key: messageKeys[isUpdate ? 'dash' : 'empty'].remark, values: {column, count}},
      })),
  }
}
