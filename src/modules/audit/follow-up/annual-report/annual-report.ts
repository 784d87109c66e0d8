// The audit unit's annual report: its parts, and the figures taken from the records.

import type {Translate} from '#core'
import {type AssertSchemaAccepts, createImmutableJsonReader} from '#lib'
import type {UnitStatus} from '#services/handover'
import type {Day} from '#thai'
import {type CarryOverOutcome, formatCarryOverOutcome} from '../../planning/plan/annual-audit-plan.ts'
import type {AnnualAuditReportTable} from '../../tables.ts'
import type {FindingDebt, TortTotals} from '../finding/balance.ts'
import type {PeriodBalances} from '../finding/opening-balance.ts'
import {annualFiguresSchema, type YearComparison} from './annual-figures.schema.ts'

export const annualReportApprovalKey = 'annual-audit-report'

export const annualReportsPath = '/audit/annual-reports'
export const annualReportPath = (id: string): string => `${annualReportsPath}/${id}`

/**
 * The legally required parts of the report on risk management and internal control (IA-09). Their labels have the
 * message keys `annualReport.part.<part>`.
 */
export const requiredAnnualReportParts = [
  'significantRisks',
  'fraudRisk',
  'complaintSystem',
  'financialControl',
  'lawsuits',
] as const satisfies readonly (keyof AnnualAuditReportTable)[]

/** The parts whose text can be taken over from last year. */
export const writtenAnnualReportParts = ['overview', ...requiredAnnualReportParts] as const
export type WrittenAnnualReportPart = (typeof writtenAnnualReportParts)[number]

export const annualReportTextParts = ['overview', 'mainFindings', ...requiredAnnualReportParts] as const

/** Lists the required parts that are empty. A draft must first be passed through `resolveAnnualReport`. */
export const missingAnnualReportParts = (
  row: Pick<AnnualAuditReportTable, (typeof requiredAnnualReportParts)[number]>,
) => requiredAnnualReportParts.filter((part) => (row[part] ?? '') === '')

/** Whether the annual report was recorded from paper. Such a report has only a scan, and no stored document. */
export const isAnnualReportFromPaper = ({state, document}: AnnualAuditReportTable): boolean =>
  state === 'noted' && document === null

export const isFirstDraft = ({state, notedOn}: AnnualAuditReportTable): boolean => state === 'draft' && notedOn === null

export type LabelledCount = {label: string; count: number}

/** The age bands of open findings, in days since issue. Their labels have the message keys `annualReport.age.<age>`. */
export const findingAgeBands = ['to30', 'to90', 'to180', 'over180'] as const

export const findingAgeBand = (days: number): (typeof findingAgeBands)[number] =>
  days <= 30 ? 'to30' : days <= 90 ? 'to90' : days <= 180 ? 'to180' : 'over180'

export type AnnualReportPeriod = {unitId: string; from: Day; asOf: Day}

/**
 * An audit's origin and outcome in the annual report. `label` is the agency's name. The message keys are
 * `annualReport.origin.<origin>` and `annualReport.outcome.<outcome>`.
 */
export type AuditOutcome = {
  title: string
  label: string
  origin: 'plan' | 'carried' | 'dropped' | 'special' | 'earlier'
  outcome: 'notBegun' | 'notified' | 'begun' | 'overdue' | 'overdueNotBegun' | 'reported' | 'reportedLate' | 'cancelled'
  day: Day | null
  reason?: string | null
  specialDueOn?: Day | null
  fate?: CarryOverOutcome
}

export const formatAuditOutcomes = ({audits = []}: AnnualAuditFigures, t: Translate) =>
  audits.map(({title, label, origin, outcome, day, reason, specialDueOn, fate}) => ({
    title,
    agency: label,
    origin:
      t(`annualReport.origin.${origin}`) + (specialDueOn ? ` ${t('annualReport.orderedBy', {day: specialDueOn})}` : ''),
    outcome:
      t(`annualReport.outcome.${outcome}`, {day: day ?? '', reason: reason ?? ''}) +
      (fate ? ` (${formatCarryOverOutcome(fate, t)})` : ''),
  }))

/**
 * Returns the denominator for the share of audit reports submitted within the legal time limit: submitted reports plus
 * reports that are overdue. Reports that have missed only a deadline set by a special order are excluded.
 */
export const countSubmittedOrOverdueReports = ({
  submitted,
  reportsOverdue = 0,
  overdueByOrderOnly = 0,
}: AnnualAuditFigures): number => submitted + reportsOverdue - overdueByOrderOnly

/**
 * The figures of one fiscal year as of `asOf`. Amounts are in satang, times in minutes. Reports submitted with earlier
 * releases lack the optional fields.
 */
export type AnnualAuditFigures = {
  asOf: Day
  /** Set if the figures are incomplete because engagements of the period have been destroyed. */
  gap?: true
  /** The status of the quality assessment cycle. Absent in reports from earlier releases. */
  unitStatus?: UnitStatus[]
  plannedItems: number
  plannedDays: number
  opened: number
  special: number
  reported: number
  closed: number
  minutes: number
  submitted: number
  inTime: number
  reportsOverdue?: number
  overdueByOrderOnly?: number
  /**
   * The number of audits whose report deadline was set by a special order, counting only those already reported or
   * overdue.
   */
  ordered?: number
  orderedInTime?: number
  audits?: AuditOutcome[]
  issued: number
  implemented: number
  open: number
  balances?: PeriodBalances
  openOfOthers?: number
  openVerified?: number
  unreturned?: FindingDebt[]
  tort?: TortTotals
  bySeverity: LabelledCount[]
  /** The label is null for findings without a category. */
  byCategory?: {label: string | null; count: number}[]
  byAgency: LabelledCount[]
  ages: LabelledCount[]
  damage: number
  wronglyPaid: number
  toReturn: number
  returned: number
  training: {label: string; minutes: number}[]
  colleagueReviews: number
  peerReviews: number
  secondLooks: number
  comparison?: YearComparison
}

export const readAnnualFigures = createImmutableJsonReader<
  AssertSchemaAccepts<typeof annualFiguresSchema, AnnualAuditFigures>
>('annual figures', annualFiguresSchema)
