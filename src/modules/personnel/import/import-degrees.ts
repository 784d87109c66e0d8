// Keeps a workbook from copying or contradicting the degrees in a file.
import type {Reader} from '#core'
import {degreesOf, educationToStore} from '../entry/education.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {headingOf} from '../workbook/columns.ts'
import type {PlannedRow} from './import-plan.ts'

type Row = PlannedRow<OfficialRow>

/** Takes one query, and none if no row changes an education. */
export async function retainDegrees(db: Reader, planned: Row[]): Promise<Row[]> {
  const ids = planned.flatMap((row) =>
    row.outcome === 'changed' && row.values.education !== row.stored.education ? [row.stored.id] : [],
  )
  const degreesById = await degreesOf(db, ids)
  return planned.map((row): Row => {
    if (row.outcome !== 'changed') return row
    const degrees = degreesById.get(row.stored.id)
    if (!degrees) return row
    const {education, problem} = educationToStore(row.stored.education, row.values.education, degrees)
    if (education === row.values.education) return row
    if (problem) row.warnings.push({row: row.row, column: headingOf('education'), problem})
    const changes = row.changes.filter(({field}) => field !== 'education')
    return changes.length > 0 ? {...row, changes, values: {...row.values, education}} : {...row, outcome: 'unchanged'}
  })
}
