import type {Reader} from '#core'
import type {Day} from '#thai'
import {entryDateOrder} from '../entry/entry.invariants.ts'
import {loadEntryDates} from '../entry/entry-dates.store.ts'
import {leaveWithinService} from '../leave/leave.invariants.ts'
import {loadProfilesWithLeave} from '../leave/person.store.ts'
import {officialDateOrder} from '../official/official.invariants.ts'
import {loadOfficialDates} from '../official/official-dates.store.ts'
import {type OfficialRow, recalculateOfficialColumns} from '../official/official-row.ts'
import {personnelColumnHeading} from '../workbook/columns.ts'
import {formatImportedName, type ImportRowPlan} from './import-plan.ts'
import {importValueToPlainText} from './import-value.ts'

type Row = ImportRowPlan<OfficialRow>

const findChangedDate = (row: Row) =>
  row.outcome === 'changed'
    ? (['enteredOn', 'birthDate'] as const).find((field) => row.stored[field] !== row.values[field])
    : undefined

/**
 * Rejects the rows whose date of birth or first appointment would violate an invariant, which would otherwise refuse
 * the whole import. No query runs unless a row changes one of these dates.
 */
export async function rejectDatesOutOfOrder(db: Reader, planned: Row[], today: Day): Promise<Row[]> {
  const ids = planned.flatMap((row) => (row.outcome === 'changed' && findChangedDate(row) ? row.stored.id : []))
  if (ids.length === 0) return planned
  const officials = await loadOfficialDates(db, ids)
  const entries = await loadEntryDates(db, ids)
  const leave = await loadProfilesWithLeave(db, ids)
  return planned.map((row) => {
    const field = findChangedDate(row)
    if (row.outcome !== 'changed' || !field) return row
    const {stored, values, nationalId, warnings} = row
    const {birthDate, enteredOn} = values
    const dates = {birthDate, enteredOn, retiresOn: recalculateOfficialColumns(stored, values).retiresOn}
    const isOwn = ({id}: {id: string}) => id === stored.id
    const problems = [
      ...officials.filter(isOwn).flatMap((own) => officialDateOrder.listProblems(today, {...own, ...dates}, own)),
      ...entries.filter(isOwn).flatMap((own) => entryDateOrder.listProblems(today, {...own, birthDate}, own)),
      ...leave.filter(isOwn).flatMap((own) => leaveWithinService.listProblems(today, {...own, enteredOn}, own)),
    ].map(({message}) => ({
      row: row.row,
      column: personnelColumnHeading(field),
      value: importValueToPlainText(field, values[field]) ?? '',
      problem: message,
      hint: null,
    }))
    if (problems.length === 0) return row
    const distinct = [...new Map(problems.map((each) => [JSON.stringify(each.problem), each])).values()]
    return {
      outcome: 'refused',
      row: row.row,
      nationalId,
      warnings,
      name: formatImportedName(stored),
      problems: distinct,
    }
  })
}
