// Renewal creates a fiscal year's agreements as copies of the previous year's agreements.

import {normaliseForMatching} from '#lib/tables'
import type {AgreementWithUnitName} from '../agreement/agreement.store.ts'
import type {AgreementKey} from '../agreement/agreement.ts'
import type {IndicatorTable} from '../tables.ts'

export type AgreementWithIndicators = AgreementWithUnitName & {indicators: IndicatorTable[]}

/**
 * Describes how one performance agreement is carried into the new fiscal year. `source` is last year's agreement.
 * `side` identifies the unit or official responsible this year, and `target` is their agreement for the new year, if
 * one already exists.
 */
export type AgreementRenewal = {
  id: string
  source: AgreementWithIndicators
  side: AgreementKey
  target: AgreementWithIndicators | undefined
  state: 'open' | 'done' | 'cancelled' | 'unitClosed' | 'makerGone' | 'headGone'
}

/**
 * Returns a key for an agreement's framework and responsible party. An official's key ignores the unit, because an
 * official has one agreement wherever they work.
 */
export const buildAgreementPartyKey = ({
  framework,
  unitId,
  officialId,
}: Omit<AgreementKey, 'level' | 'fiscalYear'>): string => `${framework} ${officialId ?? unitId}`

export const isRenewalOfMergedUnit = ({source, side}: Pick<AgreementRenewal, 'source' | 'side'>): boolean =>
  side.officialId === null && side.unitId !== source.unitId

export const listIndicatorsNotYetCopied = (
  target: readonly IndicatorTable[],
  source: readonly IndicatorTable[],
): IndicatorTable[] =>
  source.filter(({name}) => !target.some((each) => normaliseForMatching(each.name) === normaliseForMatching(name)))

/**
 * Whether to copy indicators from the agreement being renewed into this draft. They are never copied twice from the
 * same agreement. A draft that has manually entered indicators receives more only from a unit that was merged into its
 * own.
 */
export function shouldCopyIndicators(
  {state, indicators}: AgreementWithIndicators,
  renewal: Pick<AgreementRenewal, 'source' | 'side'>,
): boolean {
  const offered = renewal.source.indicators
  if (state !== 'draft' || indicators.some(({previousId}) => offered.some(({id}) => id === previousId))) return false
  return (
    listIndicatorsNotYetCopied(indicators, offered).length > 0 &&
    (isRenewalOfMergedUnit(renewal) || indicators.every(({previousId}) => previousId))
  )
}
