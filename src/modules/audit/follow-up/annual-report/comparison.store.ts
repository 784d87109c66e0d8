// Adds the counts by category and the comparison with last year to the figures of an annual report.
import {type Deps, type Reader, translator} from '#core'
import {findUnrecordedPeriod} from '#services/settings'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {earliestAuditDatesSource} from '../../records-begin.store.ts'
import type {AnnualAuditReportTable} from '../../tables.ts'
import {loadSeverityLevels} from '../finding/severity.ts'
import type {YearComparison} from './annual-figures.schema.ts'
import {findAnnualReportByYear} from './annual-report.store.ts'
import {type AnnualAuditFigures, isAnnualReportFromPaper, readAnnualFigures} from './annual-report.ts'
import {calculateAnnualAuditFigures} from './annual-report-figures.store.ts'
import {compareYears} from './comparison.ts'

type ReportYear = Pick<AnnualAuditReportTable, 'unitId' | 'fiscalYear'>

/** Calculates all figures that the report freezes, as of `day` or of the end of its year. */
export async function calculateAnnualReportFigures(
  deps: Deps,
  db: Reader,
  report: ReportYear,
  day: Day,
): Promise<AnnualAuditFigures> {
  const figures = await calculateWithCategories(deps, db, report, day)
  return {...figures, comparison: await compareWithLastYear(deps, db, report, figures)}
}

async function calculateWithCategories(deps: Deps, db: Reader, {unitId, fiscalYear}: ReportYear, day: Day) {
  const figures = await calculateAnnualAuditFigures(deps, db, unitId, fiscalYear, day)
  const rows = await db
    .selectFrom('finding')
    .select(['category', ({fn}) => fn.countAll<number>().as('count')])
    .where('unitId', '=', unitId)
    .where('source', '=', 'own')
    .where('state', '<>', 'withdrawn')
    .where('issuedOn', '>=', fiscalYearStart(fiscalYear))
    .where('issuedOn', '<=', figures.asOf)
    .groupBy('category')
    .execute()
  const byCategory = rows
    .map(({category, count}) => ({label: category, count: Number(count)}))
    .sort((a, b) => (a.label === null ? 1 : b.label === null ? -1 : b.count - a.count || (a.label < b.label ? -1 : 1)))
  return {...figures, byCategory}
}

async function compareWithLastYear(
  deps: Deps,
  db: Reader,
  {unitId, fiscalYear}: ReportYear,
  current: AnnualAuditFigures,
): Promise<YearComparison> {
  const year = fiscalYear - 1
  const report = await findAnnualReportByYear(db, unitId, year)
  // Mukda has records for at most a part of a year whose report was written on paper.
  if (report && isAnnualReportFromPaper(report)) return {year, source: 'paper', rows: []}
  const severities = await loadSeverityLevels(db, current.asOf)
  const compare = (last: AnnualAuditFigures, isSubmitted: boolean) => ({
    year,
    asOf: last.asOf,
    ...(last.gap && {gap: last.gap}),
    rows: compareYears(last, current, {isSubmitted, severities}),
  })
  if (report?.figures) return {source: 'report', ...compare(readAnnualFigures(report.figures), true)}
  const period = {from: fiscalYearStart(year), until: fiscalYearEnd(year), today: deps.clock.today()}
  const last = await calculateWithCategories(deps, db, {unitId, fiscalYear: year}, period.until)
  const unrecorded = await findUnrecordedPeriod(db, earliestAuditDatesSource, period, translator('th'))
  if (unrecorded?.isWhole || last.plannedItems + last.opened + last.issued + last.minutes === 0)
    return {year, source: 'none', rows: []}
  return {
    source: 'records',
    ...compare(last, false),
    ...(unrecorded?.beginsOn && {recordsBeginOn: unrecorded.beginsOn}),
  }
}
