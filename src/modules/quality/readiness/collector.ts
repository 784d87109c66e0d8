// A collector looks at live records, and says which of them show that the unit conforms to a standard, and which do
// not.
import type {Conduct, ConductRecords} from '#modules/audit'
import type {Deadlines} from '#modules/compliance'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import type {deadlineRules, LawNumber} from './params.ts'

/** The kinds of records that can show this. */
export type Records = ConductRecords & {assessment: Pick<QualityAssessmentTable, 'id' | 'kind' | 'fiscalYear'>}

/** Everything that collectors look at, as it was on `conduct.day`. A number is null when no rule gives it. */
export type Grounds = {
  conduct: Conduct
  assessments: readonly QualityAssessmentTable[]
  numbers: Readonly<Record<LawNumber, number | null>>
  dueOn: Deadlines<keyof typeof deadlineRules>['dueOn']
}

/**
 * When both lists are empty, nothing has happened yet that could show anything. `missing`: a record that has to exist
 * does not.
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

/** The same for records that have to exist: `missing` when there are none. */
export const needed = <K extends keyof Records, R extends Records[K]>(
  kind: K,
  rows: readonly R[],
  holds: (row: R) => boolean | null,
): Sight => ({...sort(kind, rows, holds), missing: rows.length === 0})
