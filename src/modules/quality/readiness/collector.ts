// A collector examines live records, and sorts them into those that conform to a standard and those that do not.
import type {AuditUnitWorkSummary, QualityEvidenceRecords} from '#modules/audit'
import type {RuleDeadlineCalculator} from '#modules/compliance'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import type {auditDeadlineRuleIds, ReadinessRuleParameter} from './params.ts'

/** The record types that can show conformance to a standard. */
export type ConformanceRecords = QualityEvidenceRecords & {
  assessment: Pick<QualityAssessmentTable, 'id' | 'kind' | 'fiscalYear'>
}

/**
 * The data from which all automatic conformance checks are calculated, as of the date `conduct.day`. `numbers` holds
 * legal parameters such as required training hours; a parameter is null if no rule defines it.
 */
export type ConformanceCheckInput = {
  conduct: AuditUnitWorkSummary
  assessments: readonly QualityAssessmentTable[]
  numbers: Readonly<Record<ReadinessRuleParameter, number | null>>
  dueOn: RuleDeadlineCalculator<keyof typeof auditDeadlineRuleIds>['dueOn']
}

/**
 * The result of one automatic check against an audit standard. `shows` lists the records that meet it, and `against`
 * those that do not. Both are empty if there is nothing to check yet. `missing` means that a required record does not
 * exist.
 */
export type ConformanceCheckResult<K extends keyof ConformanceRecords = keyof ConformanceRecords> = {
  kind: K
  shows: readonly ConformanceRecords[K][]
  against: readonly ConformanceRecords[K][]
  missing: boolean
}

export type ConformanceCheck = (grounds: ConformanceCheckInput) => ConformanceCheckResult

/**
 * Splits records into those that conform to a standard and those that do not. The predicate `holds` returns null to
 * skip a record that cannot be judged yet, or to which the check does not apply.
 */
export function classifyConformance<K extends keyof ConformanceRecords, R extends ConformanceRecords[K]>(
  kind: K,
  rows: readonly R[],
  holds: (row: R) => boolean | null,
): ConformanceCheckResult {
  const shows: R[] = []
  const against: R[] = []
  for (const row of rows) {
    const side = holds(row)
    if (side !== null) (side ? shows : against).push(row)
  }
  return {kind, shows, against, missing: false} as ConformanceCheckResult
}

/**
 * Sorts records into evidence for and against conformance, according to `holds`. Use it for records that are required
 * to exist: an empty list sets `missing` in the result.
 */
export const classifyRequiredRecordsConformance = <K extends keyof ConformanceRecords, R extends ConformanceRecords[K]>(
  kind: K,
  rows: readonly R[],
  holds: (row: R) => boolean | null,
): ConformanceCheckResult => ({...classifyConformance(kind, rows, holds), missing: rows.length === 0})
