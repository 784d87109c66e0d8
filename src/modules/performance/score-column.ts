import type {Message} from '#lib'
import type {Column} from '#lib/tables'
import {listExportedHeadings} from '#services/imports'

/**
 * The import column for an appraisal's total score. The separate scores for results and behaviour are not imported,
 * because their scale is ambiguous. For a part weighted at 70 %, some offices score out of 100 and others out of 70.
 */
export const scoreColumn: Column = {
  field: 'score',
  heading: 'คะแนนรวม',
  also: ['รวมคะแนน', 'คะแนนประเมิน', 'คะแนนการประเมิน'],
  fallback: ['คะแนน', ...listExportedHeadings('calibration.column.score')],
  kind: 'number',
  unit: 'คะแนน',
  places: 2,
  needed: true,
}

export const gradeColumn: Column = {
  field: 'grade',
  heading: 'ระดับผลการประเมิน',
  also: ['ผลการประเมิน', 'ระดับผล'],
  kind: 'term',
}

/** A score up to this value, in hundredths, is more likely to be out of 1, 5 or 10 than out of 100. */
const maxSuspectScore = 1000

export const listScoreScaleWarnings = (...scores: (number | null)[]): Message[] =>
  scores.flatMap((score) =>
    score !== null && score <= maxSuspectScore ? {key: 'paperScores.otherScale', values: {score: score / 100}} : [],
  )
