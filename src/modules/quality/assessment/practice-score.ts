// What was found about one practice of the standards: its score, the reason, the evidence, the gap and the remedy.

import {createHash} from 'node:crypto'
import {sumCounts} from '#lib'
import {
  calculateScorePercent,
  type Practice,
  type ScoringScale,
  type Standard,
  type StandardsEdition,
} from '../standard/standard.ts'
import type {PracticeScoreTable} from './tables.ts'

export const notApplicableScore = 'na'

/** The scores that a scale allows, best first. */
export const listAllowedScores = ({levels, notApplicable: mayLack}: ScoringScale): string[] => [
  ...levels.map(({score}) => String(score)),
  ...(mayLack ? [notApplicableScore] : []),
]

/** The highest score of a scale. */
export const highestScaleScore = ({levels}: ScoringScale): number => Math.max(...levels.map(({score}) => score))

/**
 * Whether a score is less than half of the scale's maximum. For such a score, the assessor must describe the
 * shortcoming (`gap`) and how to fix it (`remedy`).
 */
export const isLowScore = (score: string | null, scale: ScoringScale): boolean =>
  score !== null && score !== notApplicableScore && Number(score) * 2 < highestScaleScore(scale)

export type MissingPracticeScoreField = 'score' | 'reason' | 'remedy'

/**
 * Returns what must still be entered for one assessed practice, or null if it is complete. Every practice needs a
 * score, and a low score also needs a gap description and a remedy. If `reasons` is true, every score needs a reason
 * too.
 */
export function findMissingPracticeScoreField(
  row: PracticeScoreTable,
  scale: ScoringScale,
  reasons: boolean,
): MissingPracticeScoreField | null {
  if (row.score === null) return 'score'
  if (reasons && row.reason === null) return 'reason'
  return isLowScore(row.score, scale) && (row.gap === null || row.remedy === null) ? 'remedy' : null
}

/**
 * Returns what a practice lacks before the draft can go to the audit unit: a score, or the gap and remedy of a low
 * score.
 */
export const findScoreFieldRequiredForDraft = (
  row: PracticeScoreTable,
  scale: ScoringScale,
): MissingPracticeScoreField | null => findMissingPracticeScoreField(row, scale, false)

export type StandardPractice = {standard: Standard; practice: Practice}

/** All practices of an edition, in its order. */
export const listEditionPractices = ({standards}: StandardsEdition): StandardPractice[] =>
  standards.flatMap((standard) => standard.practices.map((practice) => ({standard, practice})))

const scoreToPoints = (score: string | null): number | null =>
  score === null || score === notApplicableScore ? null : Number(score)

/**
 * Calculates an assessment's overall percentage from the scores entered so far. Returns null if every practice is
 * unscored or not applicable.
 */
export const calculateAssessmentResult = (rows: readonly Pick<PracticeScoreTable, 'score'>[], scale: ScoringScale) =>
  calculateScorePercent(
    scale,
    rows.map(({score}) => scoreToPoints(score)),
  )

export type StandardAverage = {code: string; average: number | null; scored: number; of: number}

/**
 * Calculates the average score of each standard's practices, ignoring practices that are unscored or not applicable.
 */
export function averageScoresByStandard(rows: readonly PracticeScoreTable[]): Map<string, StandardAverage> {
  const averages = [...Map.groupBy(rows, ({standard}) => standard)].map(([code, some]): [string, StandardAverage] => {
    const points = some.map(({score}) => scoreToPoints(score)).filter((each) => each !== null)
    const average = points.length === 0 ? null : sumCounts(points) / points.length
    return [code, {code, average, scored: some.filter(({score}) => score !== null).length, of: some.length}]
  })
  return new Map(averages)
}

/**
 * Returns a fingerprint of the values shown in a row of the score table. If the submitted values have the same
 * fingerprint, the user did not change the row.
 */
export const scoreFingerprint = ({
  score,
  reason,
  version,
}: Pick<PracticeScoreTable, 'score' | 'reason' | 'version'>): string =>
  `${version}.${createHash('sha256')
    .update(`${score ?? ''} ${reason ?? ''}`)
    .digest('hex')
    .slice(0, 16)}`
