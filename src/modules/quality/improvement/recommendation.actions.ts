// Saves the recommendations of one quality assessment, which the caller must have locked. It never changes another
// assessment's recommendations.
import {hasChangedFields, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {filesOfRecord, removeFile} from '#services/files'
import {rowField} from '#web'
import {assessments} from '../assessment/assessment.store.ts'
import {listEditionPractices} from '../assessment/practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from '../assessment/tables.ts'
import {requireStandardsEdition} from '../standard/standard.ts'
import {
  improvements,
  listAssessmentImprovements,
  listImprovementFollowUps,
  readDuplicateImprovements,
} from './improvement.store.ts'
import {improvementSubject} from './improvement.ts'
import type {RecommendationRow} from './recommendation.fields.ts'
import type {ImprovementActionTable} from './tables.ts'

type Wording = Pick<ImprovementActionTable, 'standard' | 'practice' | 'gap' | 'isListed'> & {recommendation: string}

/**
 * Adds or corrects an assessor's recommendation. The planned remedy is set to the same text, unless the audit unit has
 * already written its own.
 */
async function saveRecommendation(
  tx: Tx,
  {id, unitId}: QualityAssessmentTable,
  wording: Wording,
  stored?: ImprovementActionTable,
) {
  const remedy = stored && stored.remedy !== stored.recommendation ? stored.remedy : wording.recommendation
  if (!stored) {
    const row = {...wording, remedy, unitId, assessmentId: id, state: 'open'} as const
    const added = await improvements.insert(tx, row)
    improvements.tell(tx, {...row, id: added.id}, 'recommended', added.payload)
  } else if (hasChangedFields(stored, wording))
    await improvements.change(
      tx,
      await improvements.locked(tx, stored.id, stored.version),
      {...wording, remedy},
      'corrected',
    )
}

const isFollowedUp = async ({db}: Tx, {id, carriedFromId}: ImprovementActionTable): Promise<boolean> =>
  carriedFromId !== null ||
  (await listImprovementFollowUps(db, id)).length > 0 ||
  (await readDuplicateImprovements(db, id)).length > 0

/** Deletes recommendations that were recorded by mistake. @throws Refusal conflict: one of them has been followed up */
export async function removeRecommendations(tx: Tx, rows: readonly ImprovementActionTable[], reason?: string) {
  for (const {id, version} of rows) {
    const row = await improvements.locked(tx, id, version)
    if (await isFollowedUp(tx, row)) throw conflict('improvement.problem.followedUp')
    for (const file of await filesOfRecord(tx.db, improvementSubject, id)) await removeFile(tx, file.id, reason)
    await improvements.remove(tx, row, 'withdrawn', reason ? {reason} : {})
    // The history of a deleted improvement cannot be opened, so the assessment's history keeps its text and plan.
    const {recommendation, remedy, ownerName, dueOn, practice, gap} = row
    assessments.tell(tx, await assessments.locked(tx, row.assessmentId, null), 'recommendation-withdrawn', {
      before: {recommendation, remedy, ownerName, dueOn, practice, gap},
      ...(reason && {reason}),
    })
  }
}

/**
 * Saves the recommendations that were entered with practice scores. A recommendation that was removed from its score is
 * deleted, unless it has an owner or has been followed up.
 */
export async function saveRecommendationsFromScores(
  tx: Tx,
  assessment: QualityAssessmentTable,
  scores: readonly PracticeScoreTable[],
) {
  const unmatched = new Set((await listAssessmentImprovements(tx.db, assessment.id)).filter(({isListed}) => !isListed))
  for (const {standard, practice, gap, remedy} of scores) {
    if (!gap || !remedy) continue
    const stored = [...unmatched].find((each) => each.practice === practice)
    if (stored) unmatched.delete(stored)
    await saveRecommendation(tx, assessment, {standard, practice, gap, recommendation: remedy, isListed: null}, stored)
  }
  for (const row of unmatched)
    if (row.ownerId === null && !(await isFollowedUp(tx, row))) await removeRecommendations(tx, [row])
}

/** Saves the rows of a form's list. An emptied row is deleted. @throws Refusal invalid: that row has been followed up */
export async function saveRecommendationRows(
  tx: Tx,
  assessment: QualityAssessmentTable,
  rows: readonly RecommendationRow[],
) {
  const actions = await listAssessmentImprovements(tx.db, assessment.id)
  const standards = new Map(
    listEditionPractices(requireStandardsEdition(assessment.edition)).map((each) => [
      each.practice.code,
      each.standard.code,
    ]),
  )
  for (const {key, recommendation, ...input} of rows) {
    const stored = actions.find(({id}) => id === key)
    const practice = input.practice ?? ''
    const wording = {standard: standards.get(practice) ?? '', practice, gap: input.gap ?? '', isListed: 1}
    if (recommendation) await saveRecommendation(tx, assessment, {...wording, recommendation}, stored)
    else if (stored && (await isFollowedUp(tx, stored)))
      throw invalidField(rowField('recommendation', key), 'improvement.problem.followedUp')
    else if (stored) await removeRecommendations(tx, [stored])
  }
}
