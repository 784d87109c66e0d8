import type {AuditKind} from '#modules/audit/audit-kind.ts'
import type {EngagementState} from '#modules/audit/fieldwork/engagement/tables.ts'
import type {KitName} from './engagement-kits.ts'

/** One step in the follow-up of a finding, `on` days after the draft report was sent. */
export type FindingStep = {
  on: number
  does: 'progress' | 'extension' | 'seen' | 'verified' | 'not-verified' | 'close' | 'reopen'
  words: string
  percent?: number
  /** The total repaid so far, in baht. */
  returned?: number
}

/**
 * `severity`: the position in the office's list, 0 being the gravest. `dueIn`: days after the draft report. Amounts are
 * in baht.
 */
export type DemoFinding = {
  title: string
  severity: 0 | 1 | 2 | 3
  criteria: string
  found: string
  cause: string
  effect: string
  advice: string
  owner: string
  /** The position of the working paper that supports it. */
  paper: number
  dueIn: number
  damage?: number
  toReturn?: number
  /** Without it, the agency does not answer. */
  answer?: {
    stance: 'agree' | 'in-part' | 'disagree'
    action: string | null
    reasons?: string
    waits?: true
    file?: string
    reply?: string
  }
  /** After the draft was sent, it is amended to what was `found` then or, without that, withdrawn. */
  revised?: {reason: string; found?: string}
  steps?: FindingStep[]
}

/** Days are counted from the first day of fieldwork. */
export type DemoRequest = {what: string; on: number; dueOn: number; deliveredOn: number | null}

/** In days from the first day of fieldwork or, as `inYear`, from the first day of the fiscal year. */
type DemoSlot = {
  who: 'chief' | 'auditor' | 'second'
  from: number
  to: number
  days: number
  inYear?: true
}

/**
 * One engagement from its opening to its present state. `begins`: the first day of fieldwork, in days from the start of
 * its fiscal year or, with `of: 'today'`, from today.
 */
export type Story = {
  year: number
  begins: number
  of: 'year' | 'today'
  until: EngagementState
  agency: string
  kit: KitName
  /** The position of a procedure that finds nothing wrong in this story, although it does in others with this kit. */
  passed?: number
  /** Why it is opened: an item of the year's plan, by what it audits, or an order. */
  planned?: number
  ordered?: {title: string; kind: AuditKind; reason: string; letter: string; days: number}
  findings: DemoFinding[]
  requests?: DemoRequest[]
  slots?: DemoSlot[]
  conclusion?: string
  rating?: string
  order?: string
  cancelled?: string
  closesOn?: number
}
