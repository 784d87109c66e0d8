import type {Message} from '#lib'
import type {Column} from '#lib/tables'
import {exportedAs} from '#services/imports'

/** Only the total is read, since offices write the two parts now out of 100 and now out of their weight. */
export const scoreColumn: Column = {
  field: 'score',
  heading: 'คะแนนรวม',
  also: ['รวมคะแนน', 'คะแนนประเมิน', 'คะแนนการประเมิน'],
  fallback: ['คะแนน', ...exportedAs('calibration.column.score')],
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

/** In hundredths. Up to here a score is more likely out of 1, 5 or 10 than out of 100. */
const otherScale = 1000

export const scaleRemarks = (...scores: (number | null)[]): Message[] =>
  scores.flatMap((score) =>
    score !== null && score <= otherScale ? {key: 'paperScores.otherScale', values: {score: score / 100}} : [],
  )
