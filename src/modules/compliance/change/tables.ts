import type {Role} from '#core'
import type {Outcome} from '#core/rules'
import type {Json} from '#lib'
import type {Day} from '#thai'
import type {ResultRefColumns} from '../tables.ts'

declare module '#core' {
  interface Database {
    ruleChange: RuleChangeTable
    ruleImpact: RuleImpactTable
  }
}

export type RuleChangeTable = {
  id: string
  unitId: string
  ruleId: string
  /** The role that is responsible for the rule's subject. */
  keeper: Role
  kind: 'confirm' | 'numbers' | 'end' | 'add' | 'import' | 'revoke'
  fromDay: Day
  /** The `RuleEdit` as JSON. */
  content: string
  /** The `RuleChangeSummary` as JSON. */
  summary: string
  /** The submitted form's path and values as JSON, used to start again from a withdrawn draft. */
  typed: Json<{path: string; values: Record<string, unknown>}>
  /** The fingerprint of the shipped rule when the change was drafted, or null if the rule is not shipped. */
  shippedFingerprint: string | null
  reason: string
  state: 'draft' | 'proposed' | 'approved' | 'withdrawn'
  approvedOn: Day | null
  impactJobId: string | null
  /** The date as of which the impact was calculated, or null until it has been. */
  impactOn: Day | null
  /**
   * The number of records that the rule change affects, as printed in its approval document. Records that the submitter
   * may not see, and records of secret types, are not included.
   */
  impactCount: number | null
  /**
   * The existing breaches that this rule change would remove, as listed in its approval document. Holds a JSON array of
   * `BreachRemovedByChange`, or null until the change is submitted.
   */
  removes: string | null
  recordedAt: string
  recordedByName: string
  version: number
}

/** A record whose compliance result would be different under a proposed rule change. */
export type RuleImpactTable = ResultRefColumns & {
  changeId: string
  outcomeBefore: Outcome | 'missed'
  outcomeAfter: Outcome | 'missed'
  dueBefore: Day | null
  dueAfter: Day | null
}
