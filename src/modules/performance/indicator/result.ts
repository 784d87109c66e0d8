// The result of an indicator for a period: a number, yes or no, or the reason why there is no data.

export const indicatorResultSubject = 'IndicatorResult'
export const indicatorSubject = 'Indicator'
export const indicatorsPath = '/indicators'
export const indicatorPath = (id: string): string => `${indicatorsPath}/${id}`
export const indicatorResultPath = (id: string, period: string | number): string =>
  `${indicatorPath(id)}/results/${period}`
