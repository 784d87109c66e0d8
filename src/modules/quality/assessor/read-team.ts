import type {Reader} from '#core'
import type {Day} from '#thai'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {assessorsById, tiesOn} from './assessor.store.ts'
import {selectionsOf} from './selection.store.ts'
import type {Chosen} from './selection.ts'

/** Everybody who has or had a part in an assessment, with his present ties to the office. */
export async function readTeam(
  db: Reader,
  {id, unitId}: Pick<QualityAssessmentTable, 'id' | 'unitId'>,
  today: Day,
): Promise<Chosen[]> {
  const selections = await selectionsOf(db, [id])
  const assessors = await assessorsById(db, [...new Set(selections.map(({assessorId}) => assessorId))])
  const ties = await tiesOn(db, unitId, assessors, today)
  return selections.flatMap((part) => {
    const assessor = assessors.find((each) => each.id === part.assessorId)
    return assessor ? [{part, assessor, ties: ties.get(assessor.id) ?? []}] : []
  })
}
