import type {Tx} from '#core'
import {invalidField} from '#lib'
import {fullYearPeriod} from './measurement.ts'
import {recordIndicatorResult} from './result.actions.ts'
import {listYearlyScoreIndicators, type YearlyIndicatorQuery} from './yearly.store.ts'

/**
 * Saves a score from another module as a performance indicator's result for the full year.
 * @returns the indicator's name
 */
export async function reportYearlyResult(
  tx: Tx,
  year: YearlyIndicatorQuery,
  indicatorId: string,
  {hundredths, note}: {hundredths: number; note: string},
): Promise<string> {
  const found = (await listYearlyScoreIndicators(tx.db, year)).find(({id}) => id === indicatorId)
  if (!found) throw invalidField('indicatorId', 'form.choiceUnknown')
  await recordIndicatorResult(
    tx,
    indicatorId,
    fullYearPeriod,
    {value: hundredths * 100, note, version: found.version ?? 0},
    [],
  )
  return found.name
}
