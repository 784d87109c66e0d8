// HR can assess an indicator's result at a different value from the one reported. Both values are stored, and scores
// use HR's value.
import type {IndicatorResultTable} from '../tables.ts'
import {indicatorResultPath} from './result.ts'

type Figures = Pick<IndicatorResultTable, 'value' | 'score' | 'assessedValue' | 'assessedScore'>

export const resultAssessmentPath = (indicatorId: string, period: string | number): string =>
  `${indicatorResultPath(indicatorId, period)}/assessment`

/** Returns an indicator result in which HR's assessed value and score, if present, replace the reported ones. */
export const withAssessedFigures = <Result extends Figures>(result: Result): Result => ({
  ...result,
  value: result.assessedValue ?? result.value,
  score: result.assessedScore ?? result.score,
})
