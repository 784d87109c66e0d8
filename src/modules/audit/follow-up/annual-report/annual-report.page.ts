import {can, type Translate} from '#core'
import {decisionStateBadge} from '#services/approvals'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatBaht, formatDay} from '#thai'
import {fact, type PageViewerContext, type Panel, pageHead} from '#web'
import {reportTones} from '../../approval.ts'
import type {ApprovalRequestSummary} from '../../paper-refs.ts'
import type {AnnualAuditReportTable} from '../../tables.ts'
import {describeDebtStatus, formatTortTotals} from '../finding/balance.ts'
import {describeFindingPeriodBalances} from '../finding/opening-balance.ts'
import {
  type AnnualAuditFigures,
  annualReportPath,
  annualReportsPath,
  annualReportTextParts,
  countSubmittedOrOverdueReports,
  formatAuditOutcomes,
  isFirstDraft,
  type LabelledCount,
  missingAnnualReportParts,
} from './annual-report.ts'
import {formatCategoryTable, formatComparison} from './comparison.ts'
import {areMainFindingsWithheld} from './main-findings.ts'

export const formatAnnualReportName = ({fiscalYear: year}: AnnualAuditReportTable, t: Translate) =>
  t('annualReport.ofYear', {year})

const statusBadge = ({state}: AnnualAuditReportTable, t: Translate) => ({
  tone: reportTones[state],
  label: t(`audit.state.${state}`),
})

export const annualReportCrumbs = (t: Translate) => [{label: t('annualReport.many'), href: annualReportsPath}]

export type AnnualReportPageData = {
  row: AnnualAuditReportTable
  papers: ApprovalRequestSummary[]
  panels: Panel[]
  history: RecordTimeline
}

/** Converts counts to the bars of a chart. Widths are percentages of the longest bar. */
const bars = (rows: readonly LabelledCount[]) => {
  const maxCount = Math.max(1, ...rows.map(({count}) => count))
  return rows.map(({label, count}) => ({
    label,
    href: null,
    value: String(count),
    width: String(Math.round((count * 100) / maxCount)),
  }))
}

const hours = (minutes: number): string => (minutes / 60).toFixed(1)

/**
 * Builds the annual report's page without figures and text. For a report recorded from paper, this is the whole page.
 */
export const buildAnnualReportPageShell = ({row, papers, panels, history}: AnnualReportPageData, t: Translate) => ({
  ...pageHead(formatAnnualReportName(row, t), ...annualReportCrumbs(t)),
  badge: statusBadge(row, t),
  papers: papers.map((approvalRequest) => ({...approvalRequest, badge: decisionStateBadge(approvalRequest.state, t)})),
  panels,
  ...toHistoryViewModel(history),
})

/** Builds the page of one annual report (`/audit/annual-reports/:id`). */
export function annualReportPage(read: AnnualReportPageData, figures: AnnualAuditFigures, reader: PageViewerContext) {
  const {row} = read
  const {ability, lang, t} = reader
  const path = annualReportPath(row.id)
  const draft = row.state === 'draft'
  const lead = t(draft ? 'annualReport.live' : 'annualReport.frozen', {day: formatDay(figures.asOf, lang, 'long')})
  const missing = draft ? missingAnnualReportParts(row).map((part) => t(`annualReport.part.${part}`)) : []
  const {damage, wronglyPaid, toReturn, returned} = figures
  const money = Object.entries({damage, wronglyPaid, toReturn, returned}).map(([part, sum]) =>
    fact(t(`finding.field.${part}`), `${formatBaht(sum)} ${t('form.moneyUnit')}`),
  )
  return {
    ...buildAnnualReportPageShell(read, t),
    lead: figures.gap ? `${lead} ${t('engagement.gap')}` : lead,
    missing: missing.join(', ') || null,
    facts: [
      fact(
        t('annualReport.fact.planned'),
        t('annualReport.items', {count: figures.plannedItems, days: figures.plannedDays}),
      ),
      fact(
        t('annualReport.fact.opened'),
        t('annualReport.openedOf', {count: figures.opened, special: figures.special}),
      ),
      fact(t('annualReport.fact.reported'), String(figures.reported)),
      fact(t('annualReport.fact.closed'), String(figures.closed)),
      fact(t('annualReport.fact.hours'), hours(figures.minutes)),
      fact(
        t('annualReport.fact.inTime'),
        t('annualReport.of', {count: figures.inTime, of: countSubmittedOrOverdueReports(figures)}),
      ),
      ...(figures.ordered
        ? [
            fact(
              t('annualReport.fact.orderedInTime'),
              t('annualReport.of', {count: figures.orderedInTime ?? 0, of: figures.ordered}),
            ),
          ]
        : []),
      fact(t('annualReport.fact.implemented'), t('annualReport.of', {count: figures.implemented, of: figures.issued}), {
        note: t('annualReport.fact.implementedNote'),
      }),
      ...(figures.unitStatus ?? []).map(({title, text}) => fact(title, text)),
      fact(t('annualReport.fact.open'), String(figures.open)),
    ],
    balances: describeFindingPeriodBalances(figures.balances, t),
    comparison: formatComparison(figures, t),
    categories: formatCategoryTable(figures, t),
    audits: formatAuditOutcomes(figures, t),
    unreturned: (figures.unreturned ?? []).map((each) =>
      fact(`${each.title} (${each.label})`, `${formatBaht(each.amount)} ${t('form.moneyUnit')}`, {
        note: describeDebtStatus(each, t),
      }),
    ),
    tort: formatTortTotals(figures.tort, t).map((line) => ({...line, href: null, note: null})),
    charts: [
      {id: 'severity', title: t('annualReport.chart.severity'), rows: bars(figures.bySeverity)},
      {id: 'agency', title: t('annualReport.chart.agency'), rows: bars(figures.byAgency)},
      {
        id: 'age',
        title: t('annualReport.chart.age'),
        rows: bars(figures.ages.map(({label, count}) => ({label: t(`annualReport.age.${label}`), count}))),
      },
      {
        id: 'training',
        title: t('annualReport.chart.training'),
        rows: bars(figures.training.map(({label, minutes}) => ({label, count: minutes}))).map((bar) => ({
          ...bar,
          value: hours(Number(bar.value)),
        })),
      },
    ],
    money,
    reviews: t('annualReport.reviews', {
      colleague: figures.colleagueReviews,
      peer: figures.peerReviews,
      second: figures.secondLooks,
    }),
    parts: annualReportTextParts
      .filter((part) => part !== 'mainFindings' || row.mainFindings)
      .map((part) => ({
        id: part,
        label: t(`annualReport.part.${part}`),
        ...foldLongText(
          part === 'mainFindings' && areMainFindingsWithheld(ability, row) ? t('print.withheld') : row[part],
        ),
      })),
    figures,
    edit: draft && can(ability, 'draft', 'AnnualAuditReport', row) ? `${path}/edit` : null,
    propose:
      draft && missing.length === 0 && can(ability, 'propose', 'AnnualAuditReport', row) ? `${path}/proposal` : null,
    revise: row.state === 'noted' && can(ability, 'propose', 'AnnualAuditReport', row) ? `${path}/revision` : null,
    discard: isFirstDraft(row) && can(ability, 'draft', 'AnnualAuditReport', row) ? `${path}/removal` : null,
    print: `${path}/print`,
  }
}

/** Splits a text of more than three lines after its first line, so that the page can fold the rest. */
function foldLongText(text: string | null) {
  const [opening = '', ...rest] = (text ?? '').split('\n')
  return {text, opening, rest: rest.length > 2 ? rest.join('\n') : null}
}
