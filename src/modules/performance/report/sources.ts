// Compares an indicator's result with the results that lower agreements reported, for a report's submitter and readers.
import type {Message} from '#lib'
import {type Carrier, counted, unaccounted} from '../cascade/roll-up.ts'
import {formatValue} from '../decimal.ts'
import type {IndicatorTable, RollUp} from '../tables.ts'
import type {Progress} from './report.ts'

const valuesOf = (rows: readonly Carrier[]) => Object.fromEntries(rows.map(({id, value}) => [id, value]))

export function withSources({indicator, result}: Progress, carriers: readonly Carrier[] = []): Progress {
  const values = valuesOf(counted(indicator, carriers))
  const others = valuesOf(result ? unaccounted(indicator, result, carriers) : [])
  return {indicator, result, sources: {of: carriers.length, values, unaccounted: others}}
}

/**
 * Builds a message that lists the lower agreements' values that a result does not reflect, if any. `as` selects a
 * remark beside the result or a confirmation prompt.
 */
export function difference(
  as: 'remark' | 'question',
  {number, direction}: IndicatorTable,
  rollUp: RollUp | null,
  others: readonly (number | null)[],
): Message[] {
  if (others.length === 0) return []
  const kind = direction === 'yes-no' ? 'answer' : rollUp ? 'leftOut' : 'typed'
  const figures = others.map((value) => formatValue(value ?? 0)).join(' / ')
  return [{key: `agreement.difference.${as}.${kind}`, values: {number, figures}}]
}

export const differenceIn = (as: 'remark' | 'question', {indicator, result, sources}: Progress): Message[] =>
  difference(as, indicator, result?.rollUp ?? null, Object.values(sources?.unaccounted ?? {}))
