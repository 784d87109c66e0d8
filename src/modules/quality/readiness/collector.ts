// A collector examines live records, and sorts them into those that conform to a standard and those that do not.
import type {Conduct, ConductRecords} from '#modules/audit'
import type {Deadlines} from '#modules/compliance'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import type {deadlineRules, LawNumber} from './params.ts'

/** The record types that can show conformance to a standard. */
export type Records = ConductRecords & {assessment: Pick<QualityAssessmentTable, 'id' | 'kind' | 'fiscalYear'>}

/** The input of all collectors, as it was on `conduct.day`. An entry of `numbers` is null when no rule defines it. */
export type Grounds = {
  conduct: Conduct
  assessments: readonly QualityAssessmentTable[]
  numbers: Readonly<Record<LawNumber, number | null>>
  dueOn: Deadlines<keyof typeof deadlineRules>['dueOn']
}

/**
 * A collector's result: the records that conform (`shows`) and those that do not (`against`). Both lists are empty when
 * there is nothing to judge yet. `missing` means that a required record does not exist.
 */
export type Sight<K extends keyof Records = keyof Records> = {
  kind: K
  shows: readonly Records[K][]
  against: readonly Records[K][]
  missing: boolean
}

export type Collector = (grounds: Grounds) => Sight

/**
 * Sorts records by whether they conform. `holds` gives null for those that are left out: it is too early to say, or the
 * question does not concern them.
 */
export function sort<K extends keyof Records, R extends Records[K]>(
  kind: K,
  rows: readonly R[],
  holds: (row: R) => boolean | null,
): Sight {
  const shows: R[] = []
  const against: R[] = []
  for (const row of rows) {
    const side = holds(row)
    if (side !== null) (side ? shows : against).push(row)
  }
  return {kind, shows, against, missing: false} as Sight
}

/** Like `classifyConformance`, for records that must exist: the result is `missing` when there are none. */
export const needed = <K extends keyof Records, R extends Records[K]>(
  kind: K,
  rows: readonly R[],
  holds: (row: R) => boolean | null,
): Sight => ({...sort(kind, rows, holds), missing: rows.length === 0})
