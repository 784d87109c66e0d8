// Reads everything that the report of an assessment contains.
import type {Reader} from '#core'
import {assessorsById} from '../assessor/assessor.store.ts'
import {selectionsOf} from '../assessor/selection.store.ts'
import {isAuthor} from '../assessor/selection.ts'
import {actionsOfAssessment, readEarlierActions, withoutLeavers} from '../improvement/improvement.store.ts'
import {edition} from '../standard/standard.ts'
import type {Reported} from './assessment-document.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import type {QualityAssessmentTable} from './tables.ts'

export const reportedOf = async (db: Reader, row: QualityAssessmentTable): Promise<Reported> => ({
  row,
  by: edition(row.edition),
  scores: await scoresOfAssessments(db, [row.id]),
  actions: await withoutLeavers(db, await actionsOfAssessment(db, row.id), row.completedOn),
  earlier: await withoutLeavers(
    db,
    await readEarlierActions(db, row, row.completedOn ?? row.startsOn),
    row.completedOn,
  ),
  team: await readAuthors(db, row),
})

export async function readAuthors(db: Reader, {id, completedOn}: QualityAssessmentTable): Promise<Reported['team']> {
  const selections = (await selectionsOf(db, [id])).filter((part) => isAuthor(part, completedOn))
  const chosen = await assessorsById(
    db,
    selections.map(({assessorId}) => assessorId),
  )
  return chosen.map((each) => ({
    ...each,
    leads: selections.some((part) => part.assessorId === each.id && part.role === 'lead'),
  }))
}
