// The overall verdict of a quality assessment, such as 'good'. A person enters the verdict; Mukda never calculates it
// from the scores.
import {requireStandardsEdition} from '../standard/standard.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

/** The verdicts that older Mukda versions offered as choices, by the codes that stored assessments still hold. */
const formerChoices = new Map(
  Object.entries({
    excellent: 'ดีเยี่ยม',
    'very-good': 'ดีมาก',
    good: 'ดี',
    fair: 'พอใช้',
    'to-improve': 'ควรปรับปรุง',
    full: 'เป็นไปตามมาตรฐานครบถ้วน',
    general: 'เป็นไปตามมาตรฐานโดยทั่วไป',
    partial: 'เป็นไปตามมาตรฐานบางส่วน',
    none: 'ไม่เป็นไปตามมาตรฐาน',
  }),
)

const findVerdictThaiLabel = (editionId: string, name: string | null): string | null =>
  requireStandardsEdition(editionId).scale.conclusion.bands.find((band) => band.name === name)?.th ??
  formerChoices.get(name ?? '') ??
  null

/**
 * Returns the overall verdict that a person entered for a completed assessment. Older rows have it in the `conclusion`
 * column. That column is ignored if any practice was scored, because it then holds a calculated value.
 */
export function getManuallyEnteredVerdict(
  row: QualityAssessmentTable,
  scores: readonly PracticeScoreTable[],
): string | null {
  if (row.completedOn === null) return null
  const isScored = scores.some(({assessmentId, score}) => assessmentId === row.id && score !== null)
  return row.verdict ?? (isScored ? null : findVerdictThaiLabel(row.edition, row.conclusion))
}
