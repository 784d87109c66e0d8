import {type Reader, type Writer, withEvents} from '#core'
import {eventOptions} from './assessment.store.ts'
import type {PracticeScoreTable} from './tables.ts'

export const scores = withEvents('practiceScore', {
  ...eventOptions,
  of: 'assessmentId',
  known: ['practice'],
  unlogged: ['answeredByName'],
})

/** The scores of several assessments, in no particular order. */
export const scoresOfAssessments = async (db: Reader, ids: readonly string[]): Promise<PracticeScoreTable[]> =>
  ids.length === 0
    ? []
    : db
        .selectFrom('practiceScore')
        .selectAll()
        .where('assessmentId', 'in', [...ids])
        .execute()

/** Keeps the scores that the unit is asked to answer. */
export const saveDraftScores = (db: Writer, assessmentId: string) =>
  db
    .updateTable('practiceScore')
    .set(({ref}) => ({draftScore: ref('score')}))
    .where('assessmentId', '=', assessmentId)
    .execute()

export const deleteScores = (db: Writer, assessmentId: string) =>
  db.deleteFrom('practiceScore').where('assessmentId', '=', assessmentId).execute()
