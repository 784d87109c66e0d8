// HR's assessment of a reported result. The reported figure stays, and the assessed figure counts.
import type {IndicatorResultTable} from '../tables.ts'
import {resultPath} from './result.ts'

type Figures = Pick<IndicatorResultTable, 'value' | 'score' | 'assessedValue' | 'assessedScore'>

export const assessmentPath = (indicatorId: string, period: string | number): string =>
  `${resultPath(indicatorId, period)}/assessment`

/** Returns a result with the value and score that count: the assessed ones, or else the reported ones. */
export const asAssessed = <Result extends Figures>(result: Result): Result => ({
  ...result,
  value: result.assessedValue ?? result.value,
  score: result.assessedScore ?? result.score,
})
