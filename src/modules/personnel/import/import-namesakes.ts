// Warns of rows that would make a second file for one person, or bring somebody back without an order.
import type {Ability, Reader} from '#core'
import type {Message} from '#lib'
import {rowsNamed} from '#lib/tables'
import {namesakesOf, personKey} from '../duplicate/duplicate.store.ts'
import {namesakeMessage} from '../duplicate/namesake.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {leftService} from '../official/official-status.ts'
import {type ColumnField, headingOf} from '../workbook/columns.ts'
import type {PlannedRow} from './import-plan.ts'

type Row = PlannedRow<OfficialRow>

/** Returns what adds the warnings to the planned rows of one file, a batch at a time and in its order. */
export function namesakeWarnings(db: Reader, ability: Ability, sheets: readonly string[]) {
  const firstRows = new Map<string, number>()
  return async (planned: readonly Row[]): Promise<void> => {
    const stored = await namesakesOf(
      db,
      planned.flatMap((row) => (row.outcome === 'created' ? row.official : [])),
    )
    for (const row of planned) {
      if (row.outcome === 'changed' && row.stored.status === leftService && row.values.status !== leftService)
        warn(row, 'status', {key: 'duplicate.namesake.returns'})
      if (row.outcome !== 'created') continue
      const key = personKey(row.official)
      const first = firstRows.getOrInsert(key, row.row)
      const files = stored.get(key)
      if (first !== row.row)
        warn(row, 'surname', {key: 'duplicate.namesake.inFile', values: {row: rowsNamed([first], sheets)}})
      else if (files) warn(row, 'surname', namesakeMessage(ability, files))
    }
  }
}

const warn = ({row, warnings}: Row, field: ColumnField, problem: Message) =>
  warnings.push({row, column: headingOf(field), problem})
