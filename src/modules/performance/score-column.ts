import type {Message} from '#lib'
import type {Column} from '#lib/tables'
import {listExportedHeadings} from '#services/imports'

/**
 * The import column for an appraisal's total score. The two part scores are not imported, because offices write them
 * either out of 100 or out of their weight.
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
