// The verdict of an assessment is what a person stated. It is never calculated.
import {edition} from '../standard/standard.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

/** The results that earlier versions offered as choices. Stored assessments and the form field `overall` name them. */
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

export const findNamedVerdict = (editionId: string, name: string | null): string | null =>
  edition(editionId).scale.conclusion.bands.find((band) => band.name === name)?.th ??
  formerChoices.get(name ?? '') ??
  null

/** Returns the stated verdict. An earlier version's `conclusion` was chosen by a person only if nothing was scored. */
export function statedVerdict(row: QualityAssessmentTable, scores: readonly PracticeScoreTable[]): string | null {
  if (row.completedOn === null) return null
  const isScored = scores.some(({assessmentId, score}) => assessmentId === row.id && score !== null)
  return row.verdict ?? (isScored ? null : findNamedVerdict(row.edition, row.conclusion))
}
