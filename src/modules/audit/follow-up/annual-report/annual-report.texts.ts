// The texts that an annual report takes from the records. They state only recorded facts. They name no date, because an
// edited text would then differ from its source on every new day.
import type {Deps, Reader} from '#core'
import {defineProposedTexts} from '#services/proposed-texts'
import {fiscalYearEnd, fiscalYearStart, formatBaht} from '#thai'
import type {AnnualAuditReportTable} from '../../tables.ts'
import type {TortTotals} from '../finding/balance.ts'
import {loadFindingsAsOfDate} from '../finding/opening-balance.store.ts'
import {loadSeverityLevels} from '../finding/severity.ts'
import {loadTortTotals} from '../tort/tort-totals.store.ts'
import {annualReportPath, readAnnualFigures} from './annual-report.ts'
import {listHighRiskAreas} from './high-risks.store.ts'
import {formatListLine, proposeMainFindings, type ReportedFinding} from './main-findings.ts'

const maxListedRisks = 10

function proposeSignificantRisks(areas: readonly {name: string; agencyName: string}[], year: number): string {
  if (areas.length === 0) return ''
  const lead = areas.length > maxListedRisks ? `โดย ${maxListedRisks} เรื่องแรกตามลำดับคะแนน ได้แก่` : 'ได้แก่'
  return [
    `การประเมินความเสี่ยงเพื่อวางแผนการตรวจสอบปีงบประมาณ พ.ศ. ${year} มีเรื่องที่มีความเสี่ยงสูง ${areas.length} เรื่อง ${lead}`,
    ...areas.slice(0, maxListedRisks).map(({name, agencyName}) => formatListLine(name, [agencyName])),
  ].join('\n')
}

/** Counts the findings of each financial category. The office names its categories, so they are known by their name. */
function proposeFinancialControl(findings: readonly ReportedFinding[], year: number): string {
  const financial = findings.filter(({category}) => /การเงิน|financ/i.test(category ?? ''))
  return [...Map.groupBy(financial, ({category}) => category)]
    .map(([category, some]) => {
      const corrected = some.filter(({verifiedOn, closureVerified}) => verifiedOn || closureVerified).length
      const open = some.filter(({closedOn}) => closedOn === null).length
      return `ปีงบประมาณ พ.ศ. ${year} มีข้อตรวจพบหมวด${category} ${some.length} ข้อ แก้ไขแล้วและยืนยันผล ${corrected} ข้อ ยังไม่ยุติ ${open} ข้อ`
    })
    .join('\n')
}

function proposeLawsuits({outstanding, unjudged}: TortTotals): string {
  if (outstanding === 0) return ''
  const unruled = unjudged > 0 ? ` ในจำนวนนี้ยังไม่มีการวินิจฉัย ${formatBaht(unjudged)} บาท` : ''
  return `เรื่องความรับผิดทางละเมิดที่ยังไม่ยุติมียอดคงค้างรวม ${formatBaht(outstanding)} บาท${unruled}`
}

/** A submitted report is compared with the records as of the date of its figures. */
export const annualReportTexts = defineProposedTexts({
  name: 'audit.annual-report',
  table: 'annualAuditReport',
  record: 'AnnualAuditReport',
  editedBy: 'draft',
  isOpen: ({state}) => state === 'draft',
  async compose({clock}: Deps, db: Reader, {unitId, fiscalYear, figures}: AnnualAuditReportTable) {
    const end = fiscalYearEnd(fiscalYear)
    const asOf = figures ? readAnnualFigures(figures).asOf : clock.today() < end ? clock.today() : end
    const all = await loadFindingsAsOfDate(db, unitId, asOf)
    const issued = all.filter(
      ({source, issuedOn}) => source === 'own' && (issuedOn ?? '') >= fiscalYearStart(fiscalYear),
    )
    const risks = await listHighRiskAreas(db, unitId, fiscalYear, asOf)
    return {
      mainFindings: proposeMainFindings(issued, await loadSeverityLevels(db, asOf)) || null,
      significantRisks: proposeSignificantRisks(risks, fiscalYear) || null,
      financialControl: proposeFinancialControl(issued, fiscalYear) || null,
      lawsuits: proposeLawsuits(await loadTortTotals(db, unitId, asOf, all)) || null,
    }
  },
  label: (part) => `annualReport.part.${part}`,
  formPath: ({id}) => `${annualReportPath(id)}/edit`,
  notesWithoutProposal: Object.fromEntries(
    ['mainFindings', 'significantRisks', 'financialControl', 'lawsuits'].map((part) => [
      part,
      'annualReport.noProposal',
    ]),
  ),
  isRestoredWhenEmptied: true,
})

/** Returns a report with its texts as they are shown and printed. */
export const resolveAnnualReport = async (deps: Deps, db: Reader, row: AnnualAuditReportTable) =>
  row.state === 'draft' ? {...row, ...(await annualReportTexts.resolve(deps, db, row))} : row
