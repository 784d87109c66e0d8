import type {Reader} from '#core'
import type {Day} from '#thai'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {assessorsById, tieRecords} from './assessor.store.ts'
import {selectionsOf} from './selection.store.ts'
import type {Chosen} from './selection.ts'
import {tiesOf} from './tie.ts'

/**
 * Lists an assessment's current and former assessors, with their conflicts of interest as of the completion date, or
 * else today.
 */
export async function readTeam(
  db: Reader,
  {id, unitId, completedOn}: QualityAssessmentTable,
  today: Day,
): Promise<Chosen[]> {
  const selections = await selectionsOf(db, [id])
  const assessors = await assessorsById(db, [...new Set(selections.map(({assessorId}) => assessorId))])
  if (assessors.length === 0) return []
  const records = await tieRecords(db, unitId, assessors, today)
  return selections.flatMap((part) => {
    const assessor = assessors.find((each) => each.id === part.assessorId)
    return assessor
      ? [{part, assessor, ties: tiesOf({...assessor, declaredOn: part.declaredOn}, records, completedOn ?? today)}]
      : []
  })
}
