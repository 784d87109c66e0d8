import type {Tx} from '#core'
import {invalidField} from '#lib'
import {wholeYear} from './measurement.ts'
import {recordResult} from './result.actions.ts'
import {type Yearly, yearlyIndicators} from './yearly.store.ts'

/** Records a score that another module measured as the result of the year. @returns the indicator's name */
export async function reportYearlyResult(
  tx: Tx,
  year: Yearly,
  indicatorId: string,
  {hundredths, note}: {hundredths: number; note: string},
): Promise<string> {
  const found = (await yearlyIndicators(tx.db, year)).find(({id}) => id === indicatorId)
  if (!found) throw invalidField('indicatorId', 'form.choiceUnknown')
  await recordResult(tx, indicatorId, wholeYear, {value: hundredths * 100, note, version: found.version ?? 0}, [])
  return found.name
}
