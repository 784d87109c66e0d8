import {type Reader, type Writer, withEvents} from '#core'
import {assessmentEventOptions, listUnitAssessments} from './assessment.store.ts'
import {isSelfAssessment} from './assessment.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

export const practiceScores = withEvents('practiceScore', {
  ...assessmentEventOptions,
  of: 'assessmentId',
  known: ['practice'],
  unlogged: ['answeredByName'],
})

/**
 * Lists the practice scores of several assessments, in no particular order. Assessments whose result was entered from
 * the external assessors' own report are skipped, because that report supersedes their scores.
 */
export const scoresOfAssessments = async (db: Reader, ids: readonly string[]): Promise<PracticeScoreTable[]> =>
  ids.length === 0
    ? []
    : db
        .selectFrom('practiceScore')
        .selectAll()
        .where('assessmentId', 'in', [...ids])
        .where('assessmentId', 'in', db.selectFrom('qualityAssessment').select('id').where('assessorNames', 'is', null))
        .execute()

/**
 * For each practice whose score has no justification yet, suggests the one given in the previous self-assessment.
 * Suggestions are not saved, so one that the user has not confirmed is never printed or counted.
 */
export async function suggestPreviousScoreJustifications(
  db: Reader,
  row: QualityAssessmentTable,
  own: readonly PracticeScoreTable[],
) {
  const offers = new Map<string, {year: number; reason: string}>()
  const previous = (isSelfAssessment(row) ? await listUnitAssessments(db, row.unitId) : []).find(
    (each) => isSelfAssessment(each) && each.edition === row.edition && each.fiscalYear < row.fiscalYear,
  )
  if (!previous) return offers
  for (const {practice, reason} of await scoresOfAssessments(db, [previous.id]))
    if (reason && own.some((each) => each.practice === practice && each.reason === null))
      offers.set(practice, {year: previous.fiscalYear, reason})
  return offers
}

/** Copies each score to `draftScore`, as a record of the draft that the audit unit is asked to answer. */
export const saveDraftScores = (db: Writer, assessmentId: string) =>
  db
    .updateTable('practiceScore')
    .set(({ref}) => ({draftScore: ref('score')}))
    .where('assessmentId', '=', assessmentId)
    .execute()

export const deleteScores = (db: Writer, assessmentId: string) =>
  db.deleteFrom('practiceScore').where('assessmentId', '=', assessmentId).execute()

export const hasPracticeScoreRows = async (db: Reader, assessmentId: string): Promise<boolean> =>
  (await db.selectFrom('practiceScore').select('id').where('assessmentId', '=', assessmentId).limit(1).execute())
    .length > 0
