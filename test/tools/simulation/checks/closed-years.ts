// Checks that the reports on a closed fiscal year are the same a year later.

import {listChangedLines, readReportLines} from '../../../support/pages/report-lines.ts'
import {dayInFiscalYear, fiscalYearOf} from '../model/days.ts'
import type {SimulatedStaffPosition} from '../model/records.ts'
import {firstYear} from '../office.ts'
import {defineSimulationCheck} from './check.ts'

function listReports(year: number): [SimulatedStaffPosition, string][] {
  const end = dayInFiscalYear(year, '09-30')
  const reports: [SimulatedStaffPosition, string][] = [
    ['hr', `/personnel/leave/officials/export.xlsx?year=${year}`],
    ['hr', `/personnel/officials/export.xlsx?asOf=${end}&countBy=agency,level`],
    ['hr', `/personnel/officials/export.xlsx?asOf=${end}&columns=positionTitle,level,agency,unit,status`],
    ['chiefAuditor', `/audit/schedule/export.xlsx?year=${year}`],
  ]
  // No agreements are made for the year in whose last month the simulation starts.
  if (year >= firstYear) reports.push(['hr', `/agreements/dashboard/export.xlsx?year=${year}`])
  return reports
}

export const closedYearsCheck = defineSimulationCheck({
  name: 'closed years',
  compares: ['reports read again'],
  begin(office, compare) {
    let earlier: {reader: SimulatedStaffPosition; address: string; lines: string[]}[] = []
    const read = async (reader: SimulatedStaffPosition, address: string) =>
      readReportLines(await office.client(reader), address)
    return async () => {
      // By December, the office has entered the last records of the year that ended in September.
      if (!office.today.endsWith('12-01')) return
      for (const {reader, address, lines} of earlier)
        compare('reports read again', address, listChangedLines(lines, await read(reader, address)), [])
      earlier = await Array.fromAsync(listReports(fiscalYearOf(office.today) - 1), async ([reader, address]) => ({
        reader,
        address,
        lines: await read(reader, address),
      }))
    }
  },
})
