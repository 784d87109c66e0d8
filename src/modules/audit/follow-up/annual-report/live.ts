// A live page that summarises a year of internal audit. It shows only counts, and names no agency.
import {loadFormerUnitNames} from '#modules/personnel'
import type {YearlyReportGenerator} from '#services/live-pages'
import {formatNumber} from '#thai'
import {listOpenAuditUnits} from '../../planning/auditor/auditor.store.ts'
import {findAnnualReportByYear} from './annual-report.store.ts'
import {isAnnualReportFromPaper} from './annual-report.ts'
import {calculateAnnualAuditFigures} from './annual-report-figures.store.ts'

const tables = {
  work: ['plannedItems', 'reported', 'closed', 'submitted', 'inTime', 'reportsOverdue'],
  findings: ['issued', 'implemented', 'open'],
} as const

export const auditResultsLivePage: YearlyReportGenerator = async ({deps, db, provinceId, fiscalYear, on, t}) => {
  const unit = (await listOpenAuditUnits(db)).find((each) => each.provinceId === provinceId)
  const report = unit && (await findAnnualReportByYear(db, unit.id, fiscalYear))
  // Show nothing if that year's annual report was written on paper and only its scan was entered. Mukda then has
  // records for at most part of the year, so its counts would be wrong.
  if (report && isAnnualReportFromPaper(report)) return null
  const figures = unit && (await calculateAnnualAuditFigures(deps, db, unit.id, fiscalYear, on))
  if (!figures || figures.plannedItems + figures.reported + figures.issued === 0) return null
  const name = (await loadFormerUnitNames(db, [unit.id], figures.asOf)).get(unit.id) ?? unit.name
  return [
    {text: t('yearTold.audit.lead', {unit: name, day: figures.asOf})},
    ...(figures.gap ? [{text: t('engagement.gap')}] : []),
    ...Object.entries(tables).map(([table, names]) => ({
      heading: t(`yearTold.audit.${table}`),
      table: {
        head: [t('yearTold.audit.what'), t('yearTold.audit.count')],
        rows: names.map((name) => [t(`yearTold.audit.${name}`), formatNumber(figures[name] ?? 0)]),
      },
    })),
  ]
}
