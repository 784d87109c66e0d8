// What was found about one practice of the standards: its score, the reason, the evidence, the gap and the remedy.

import {createHash} from 'node:crypto'
import {sum} from '#lib'
import {conclusionOf, type Edition, type Practice, type Scale, type Standard} from '../standard/standard.ts'
import type {PracticeScoreTable} from './tables.ts'

export const notApplicable = 'na'

/** The scores that a scale allows, best first. */
export const scoresOf = ({levels, notApplicable: mayLack}: Scale): string[] => [
  ...levels.map(({score}) => String(score)),
  ...(mayLack ? [notApplicable] : []),
]

/** The highest score of a scale. */
export const highestOf = ({levels}: Scale): number => Math.max(...levels.map(({score}) => score))

/** Whether a score is below half of the highest one. Such a score needs a gap and a remedy. */
export const isLow = (score: string | null, scale: Scale): boolean =>
  score !== null && score !== notApplicable && Number(score) * 2 < highestOf(scale)

export type Lack = 'score' | 'reason' | 'remedy'

/** What a practice lacks before the assessment can be concluded. `reasons`: whether every score needs a reason. */
export function lackOf(row: PracticeScoreTable, scale: Scale, reasons: boolean): Lack | null {
  if (row.score === null) return 'score'
  if (reasons && row.reason === null) return 'reason'
  return isLow(row.score, scale) && (row.gap === null || row.remedy === null) ? 'remedy' : null
}

/**
 * Returns what a practice lacks before the draft can go to the audit unit: a score, or the gap and remedy of a low
 * score.
 */
export const lackForDraft = (row: PracticeScoreTable, scale: Scale): Lack | null => lackOf(row, scale, false)

export type Practised = {standard: Standard; practice: Practice}

/** All practices of an edition, in its order. */
export const practicesOf = ({standards}: Edition): Practised[] =>
  standards.flatMap((standard) => standard.practices.map((practice) => ({standard, practice})))

const pointsOf = (score: string | null): number | null =>
  score === null || score === notApplicable ? null : Number(score)

/** The percentage that the scores so far amount to; null when none of them counts. */
export const concluded = (rows: readonly Pick<PracticeScoreTable, 'score'>[], scale: Scale) =>
  conclusionOf(
    scale,
    rows.map(({score}) => pointsOf(score)),
  )

export type Standing = {code: string; average: number | null; scored: number; of: number}

/** The average score of each standard, over those of its practices that count. */
export function standingsOf(rows: readonly PracticeScoreTable[]): Map<string, Standing> {
  const standings = [...Map.groupBy(rows, ({standard}) => standard)].map(([code, some]): [string, Standing] => {
    const points = some.map(({score}) => pointsOf(score)).filter((each) => each !== null)
    const average = points.length === 0 ? null : sum(points) / points.length
    return [code, {code, average, scored: some.filter(({score}) => score !== null).length, of: some.length}]
  })
  return new Map(standings)
}

/**
 * Returns a fingerprint of the values shown in a row of the score table. If the submitted values have the same
 * fingerprint, the user did not change the row.
 */
export const seenOf = ({score, reason, version}: Pick<PracticeScoreTable, 'score' | 'reason' | 'version'>): string =>
  `${version}.${createHash('sha256')
    .update(`${score ?? ''} ${reason ?? ''}`)
    .digest('hex')
    .slice(0, 16)}`
