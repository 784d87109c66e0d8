// HR's assessment of a reported result. The reported figure stays, and the assessed figure counts.
import type {IndicatorResultTable} from '../tables.ts'
import {indicatorResultPath} from './result.ts'

type Figures = Pick<IndicatorResultTable, 'value' | 'score' | 'assessedValue' | 'assessedScore'>

export const resultAssessmentPath = (indicatorId: string, period: string | number): string =>
  `${indicatorResultPath(indicatorId, period)}/assessment`

/** Returns a result with the value and score that count: the assessed ones, or else the reported ones. */
export const withAssessedFigures = <Result extends Figures>(result: Result): Result => ({
  ...result,
  value: result.assessedValue ?? result.value,
  score: result.assessedScore ?? result.score,
})
