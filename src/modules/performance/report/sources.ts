// Compares an indicator's result with the results reported in the lower-level performance agreements to which it was
// cascaded. Differences are shown to the person who submits the report, and to its readers.
import type {Message} from '#lib'
import {type CascadedResult, listCombinableResults, listResultsMissingFromRollUp} from '../cascade/roll-up.ts'
import {formatIndicatorNumber} from '../decimal.ts'
import type {IndicatorTable, RollUpMethod} from '../tables.ts'
import type {IndicatorProgress} from './report.ts'

const mapValuesById = (rows: readonly CascadedResult[]) => Object.fromEntries(rows.map(({id, value}) => [id, value]))

export function withRollUpSourceValues(
  {indicator, result}: IndicatorProgress,
  carriers: readonly CascadedResult[] = [],
): IndicatorProgress {
  const values = mapValuesById(listCombinableResults(indicator, carriers))
  const others = mapValuesById(result ? listResultsMissingFromRollUp(indicator, result, carriers) : [])
  return {indicator, result, sources: {of: carriers.length, values, unaccounted: others}}
}

/**
 * Builds a message about values that lower-level agreements reported but that this indicator's result does not include.
 * `as` selects the wording: a remark beside the result, or a confirmation question. Returns an empty list if there are
 * no such values.
 */
export function describeValuesMissingFromRollUp(
  as: 'remark' | 'question',
  {number, direction}: IndicatorTable,
  rollUp: RollUpMethod | null,
  others: readonly (number | null)[],
): Message[] {
  if (others.length === 0) return []
  const kind = direction === 'yes-no' ? 'answer' : rollUp ? 'leftOut' : 'typed'
  const figures = others.map((value) => formatIndicatorNumber(value ?? 0)).join(' / ')
  return [{key: `agreement.difference.${as}.${kind}`, values: {number, figures}}]
}

export const describeReportRollUpOmissions = (
  as: 'remark' | 'question',
  {indicator, result, sources}: IndicatorProgress,
): Message[] =>
  describeValuesMissingFromRollUp(as, indicator, result?.rollUp ?? null, Object.values(sources?.unaccounted ?? {}))
