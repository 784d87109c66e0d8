import type {Reader} from '#core'
import type {Day} from '#thai'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {assessorsById, loadAssessorConflictRecords} from './assessor.store.ts'
import {findAssessorConflicts} from './conflict-of-interest.ts'
import {listAssessmentSelections} from './selection.store.ts'
import type {SelectedAssessor} from './selection.ts'

/**
 * Lists an assessment's current and former assessors, with their conflicts of interest as of the completion date, or
 * else today.
 */
export async function readAssessorTeam(
  db: Reader,
  {id, unitId, completedOn}: QualityAssessmentTable,
  today: Day,
): Promise<SelectedAssessor[]> {
  const selections = await listAssessmentSelections(db, [id])
  const assessors = await assessorsById(db, [...new Set(selections.map(({assessorId}) => assessorId))])
  if (assessors.length === 0) return []
  const records = await loadAssessorConflictRecords(db, unitId, assessors, today)
  return selections.flatMap((part) => {
    const assessor = assessors.find((each) => each.id === part.assessorId)
    return assessor
      ? [
          {
            part,
            assessor,
            ties: findAssessorConflicts({...assessor, declaredOn: part.declaredOn}, records, completedOn ?? today),
          },
        ]
      : []
  })
}
