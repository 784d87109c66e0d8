// A year's agreements start as copies of the year before.

import {wordKey} from '#lib/tables'
import type {NamedAgreement} from '../agreement/agreement.store.ts'
import type {Side} from '../agreement/agreement.ts'
import type {IndicatorTable} from '../tables.ts'

export type WithIndicators = NamedAgreement & {indicators: IndicatorTable[]}

/** `source` is last year's agreement, `side` who makes it now, and `target` what that side has for the new year. */
export type Renewal = {
  id: string
  source: WithIndicators
  side: Side
  target: WithIndicators | undefined
  state: 'open' | 'done' | 'cancelled' | 'unitClosed' | 'makerGone' | 'headGone'
}

/** An official has one agreement, wherever he works. */
export const sideKey = ({framework, unitId, officialId}: Omit<Side, 'level' | 'fiscalYear'>): string =>
  `${framework} ${officialId ?? unitId}`

export const isMerged = ({source, side}: Pick<Renewal, 'source' | 'side'>): boolean =>
  side.officialId === null && side.unitId !== source.unitId

export const missingIn = (target: readonly IndicatorTable[], source: readonly IndicatorTable[]): IndicatorTable[] =>
  source.filter(({name}) => !target.some((each) => wordKey(each.name) === wordKey(name)))

/** A draft takes each source once. One that was written by hand takes only what a merger brings. */
export function takesCopy({state, indicators}: WithIndicators, renewal: Pick<Renewal, 'source' | 'side'>): boolean {
  const offered = renewal.source.indicators
  if (state !== 'draft' || indicators.some(({previousId}) => offered.some(({id}) => id === previousId))) return false
  return (
    missingIn(indicators, offered).length > 0 && (isMerged(renewal) || indicators.every(({previousId}) => previousId))
  )
}
