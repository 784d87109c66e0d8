// Warns signers if the result levels of the scoring scale have not been checked against the assessors' official form.
import type {Reader, Translate} from '#core'
import {isBuiltInTextVerified} from '#services/settings'
import {requireStandardsEdition} from '../standard/standard.ts'
import {assessmentById} from './assessment.store.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import {calculateAssessmentResult} from './practice-score.ts'

export const isQualityRatingScaleVerified = (db: Reader): Promise<boolean> =>
  isBuiltInTextVerified(db, 'audit.qualityLevelsChecked')

/**
 * Returns a warning if a quality assessment's result was calculated with a rating scale that nobody has checked against
 * its source. Otherwise returns undefined.
 */
export async function loadUnconfirmedScaleWarning(db: Reader, id: string, t: Translate): Promise<string | undefined> {
  const row = await assessmentById(db, id)
  if (!row) return undefined
  const {scale} = requireStandardsEdition(row.edition)
  if (scale.certainty === 'confirmed' || (await isQualityRatingScaleVerified(db))) return undefined
  return calculateAssessmentResult(await scoresOfAssessments(db, [id]), scale) ? t('assessment.scaleNote') : undefined
}
