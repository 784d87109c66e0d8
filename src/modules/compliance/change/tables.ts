import type {Role} from '#core'
import type {Outcome} from '#core/rules'
import type {Json} from '#lib'
import type {Day} from '#thai'
import type {OfResult} from '../tables.ts'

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
  /** The role that keeps the rule's subject. */
  keeper: Role
  kind: 'confirm' | 'numbers' | 'end' | 'add' | 'import' | 'revoke'
  fromDay: Day
  /** JSON: the `Edit`. */
  content: string
  /** JSON: the `Summary`. */
  summary: string
  /** JSON: the form's address and values, from which a withdrawn draft is begun again. */
  typed: Json<{path: string; values: Record<string, unknown>}>
  /** Of the shipped rule when this was drafted; null where there is none. */
  shippedFingerprint: string | null
  reason: string
  state: 'draft' | 'proposed' | 'approved' | 'withdrawn'
  approvedOn: Day | null
  impactJobId: string | null
  /** The day for which the impact was worked out; null until it is. */
  impactOn: Day | null
  /** For its paper: the records that its proposer may know of, without secret subjects. */
  impactCount: number | null
  /** JSON: the `Removed` that its paper names. Null until it is proposed. */
  removes: string | null
  recordedAt: string
  recordedByName: string
  version: number
}

/** A record whose result a change would alter. */
export type RuleImpactTable = OfResult & {
  changeId: string
  outcomeBefore: Outcome | 'missed'
  outcomeAfter: Outcome | 'missed'
  dueBefore: Day | null
  dueAfter: Day | null
}
