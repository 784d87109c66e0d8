import type {Work} from '#core'
import {invalidField} from '#lib'
import {recordResult} from './result.actions.ts'
import {wholeYear, type Yearly, yearlyIndicators} from './yearly.store.ts'

/** Records a score that another slice measured as the result of the year. @returns the indicator's name */
export async function reportYearlyResult(
  work: Work,
  year: Yearly,
  indicatorId: string,
  {hundredths, note}: {hundredths: number; note: string},
): Promise<string> {
  const found = (await yearlyIndicators(work.db, year)).find(({id}) => id === indicatorId)
  if (!found) throw invalidField('indicatorId', 'form.choiceUnknown')
  await recordResult(work, indicatorId, wholeYear, {value: hundredths * 100, note, version: found.version ?? 0}, [])
  return found.name
}
