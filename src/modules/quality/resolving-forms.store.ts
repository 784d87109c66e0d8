import type {Reader} from '#core'
import {assessmentSubject} from './assessment/assessment.ts'

/** Lists a unit's assessments, oldest first, with everything that decides the next step of each. */
export const listAssessmentsWithProgress = (db: Reader, unitId: string) =>
  db
    .selectFrom('qualityAssessment as a')
    .selectAll('a')
    .select(({selectFrom}) => [
      selectFrom('practiceScore')
        .select('practiceScore.id')
        .whereRef('assessmentId', '=', 'a.id')
        .where('score', 'is', null)
        .limit(1)
        .as('unscoredId'),
      selectFrom('decision')
        .select('decision.id')
        .where('subject', '=', assessmentSubject)
        .whereRef('subjectId', '=', 'a.id')
        .where('decision.state', '=', 'open')
        .limit(1)
        .as('requestId'),
      selectFrom('improvementAction as improvement')
        .select('improvement.id')
        .whereRef('assessmentId', '=', 'a.id')
        .where('improvement.state', 'in', ['open', 'done'])
        .where((eb) => eb('improvement.ownerId', 'is', null).or('improvement.dueOn', 'is', null))
        .orderBy('improvement.id')
        .limit(1)
        .as('unplannedId'),
    ])
    .where('unitId', '=', unitId)
    .orderBy('fiscalYear')
    .orderBy('completedOn')
    .execute()

export type AssessmentProgress = Awaited<ReturnType<typeof listAssessmentsWithProgress>>[number]

export const registeredAssessorIds = (db: Reader, unitId: string) =>
  db.selectFrom('assessor').select('id').where('unitId', '=', unitId).execute()
