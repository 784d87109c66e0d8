// Stores which assessors are selected for each assessment.
import {type Reader, type Writer, withEvents} from '#core'
import {assessmentEventOptions} from '../assessment/assessment.store.ts'
import type {AssessmentAssessorTable} from './tables.ts'

export const assessorSelections = withEvents('assessmentAssessor', {
  ...assessmentEventOptions,
  of: 'assessmentId',
  as: {role: 'teamRole', endedOn: 'day'},
  // These columns are left out of audit events because they would be redundant. Each event already states the
  // assessor's name and the reason, and changes to the assessor's account are logged separately.
  unlogged: ['assessorId', 'accountId', 'reason', 'endReason'],
})

/** Lists the current and former assessor selections of these assessments, by start date. */
export const listAssessmentSelections = async (
  db: Reader,
  assessmentIds: readonly string[],
): Promise<AssessmentAssessorTable[]> =>
  assessmentIds.length === 0
    ? []
    : db
        .selectFrom('assessmentAssessor')
        .selectAll()
        .where('assessmentId', 'in', assessmentIds)
        .orderBy('fromDay')
        .orderBy('id')
        .execute()

/** Lists the assessors who were ever selected, each with the completion date of the assessment. */
export const listSelectedAssessors = (db: Reader) =>
  db
    .selectFrom('assessmentAssessor')
    .innerJoin('qualityAssessment', 'qualityAssessment.id', 'assessmentAssessor.assessmentId')
    .innerJoin('assessor', 'assessor.id', 'assessmentAssessor.assessorId')
    .select(['assessmentAssessor.assessmentId', 'qualityAssessment.completedOn', 'assessor.officialId'])
    .execute()

/** Lists all selections of one assessor, latest first. */
export const selectionsOfAssessor = (db: Reader, assessorId: string): Promise<AssessmentAssessorTable[]> =>
  db
    .selectFrom('assessmentAssessor')
    .selectAll()
    .where('assessorId', '=', assessorId)
    .orderBy('fromDay', 'desc')
    .orderBy('id', 'desc')
    .execute()

/** Finds an account's latest selection as an assessor in any assessment. */
export const findLatestAssessorSelection = (
  db: Reader,
  accountId: string,
): Promise<AssessmentAssessorTable | undefined> =>
  db
    .selectFrom('assessmentAssessor')
    .selectAll()
    .where('accountId', '=', accountId)
    .orderBy('toDay', 'desc')
    .orderBy('id', 'desc')
    .executeTakeFirst()

/** Loads an account with the ID and unit of its linked official, if any. */
export const accountOfAssessor = (db: Reader, accountId: string) =>
  db
    .selectFrom('account')
    .leftJoin('official', 'official.id', 'account.officialId')
    .select(['account.id', 'account.name', 'account.officialId', 'account.closedAt', 'official.unitId'])
    .where('account.id', '=', accountId)
    .executeTakeFirst()

/** Removes the assessors of an assessment, and the notes they wrote. */
export async function deleteAssessorSelections(db: Writer, assessmentId: string): Promise<void> {
  await db.deleteFrom('assessorNote').where('assessmentId', '=', assessmentId).execute()
  await db.deleteFrom('assessmentAssessor').where('assessmentId', '=', assessmentId).execute()
}

/**
 * Lists the unfinished assessments to which an account is assigned as an assessor, if the assignment lasts until at
 * least `day`.
 */
export const listAssignedAssessments = (db: Reader, accountId: string, day: string) =>
  db
    .selectFrom('qualityAssessment')
    .innerJoin('assessmentAssessor as part', 'part.assessmentId', 'qualityAssessment.id')
    .selectAll('qualityAssessment')
    .where('completedOn', 'is', null)
    .where('part.accountId', '=', accountId)
    .where('part.endedOn', 'is', null)
    .where('part.toDay', '>=', day)
    .execute()
