// The deadline and the figures of the yearly report on ethics (fact EC-03).
import {dayInFiscalYear} from './days.ts'
import type {ExpectedLegalDuty} from './records.ts'

export const buildEthicsReportDuty = (year: number): ExpectedLegalDuty => ({
  rule: 'civil-service/ethics-report-in-october',
  dueOn: dayInFiscalYear(year + 1, '10-31'),
})

/** An ethics activity. `staff` is the number of attendees, set only if the activity took place. */
export type ModelEthicsActivity = {title: string; isPlanned: boolean; staff?: number}

export function expectedEthicsReport(activities: ModelEthicsActivity[]) {
  const carriedOut = activities.filter(({staff}) => staff !== undefined)
  const countPlanned = (some: ModelEthicsActivity[]) => some.filter(({isPlanned}) => isPlanned).length
  return {
    attendance: Object.fromEntries(carriedOut.map(({title, staff}) => [title, staff])),
    planned: countPlanned(activities),
    done: countPlanned(carriedOut),
  }
}
