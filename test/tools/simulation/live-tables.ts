// Reads a module's yearly report directly, because the report has no URL until it is attached to a yearly duty as
// evidence.
import {translator} from '#core'
import {collectYearlyReportGenerators} from '#services/live-pages'
import type {SimulatedOffice} from './office.ts'

/** Returns the rows of each table in the report `name`, as calculated from the current records for a fiscal year. */
export async function readYearlyReportTables(
  office: SimulatedOffice,
  name: string,
  fiscalYear: number,
): Promise<string[][][]> {
  const {deps} = office.program
  const request = {deps, db: deps.db, provinceId: office.unitIds.province, fiscalYear, on: office.typingDay}
  const blocks = await collectYearlyReportGenerators(deps).get(name)?.({...request, t: translator('th')})
  return (blocks ?? []).flatMap(({table}) => (table ? [table.rows] : []))
}
