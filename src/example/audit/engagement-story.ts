import type {AuditKind} from '#modules/audit/audit-kind.ts'
import type {EngagementState} from '#modules/audit/fieldwork/engagement/tables.ts'
import type {DemoWorkProgrammeName} from './engagement-kits.ts'

/** One step in the follow-up of a finding, `on` days after the draft report was sent. */
export type FindingStep = {
  on: number
  does: 'progress' | 'extension' | 'seen' | 'verified' | 'not-verified' | 'close' | 'reopen'
  words: string
  percent?: number
  /** The total repaid so far, in baht. */
  returned?: number
}

/** The default categories of findings that the example uses. */
export const demoFindingCategories = {
  finance: 'การเงินและบัญชี',
  procurement: 'การจัดซื้อจัดจ้างและพัสดุ',
  projects: 'การดำเนินโครงการ',
  control: 'ระบบการควบคุมภายใน',
  systems: 'ระบบสารสนเทศ',
} as const

/**
 * A finding of an example engagement. `severity` is an index into the office's severity levels, 0 being the most
 * severe. `dueIn` counts days after the draft report. Amounts are in baht.
 */
export type DemoFinding = {
  title: string
  severity: 0 | 1 | 2 | 3
  category: keyof typeof demoFindingCategories
  criteria: string
  found: string
  cause: string
  effect: string
  advice: string
  owner: string
  /** The index of the working paper that supports the finding. */
  paper: number
  dueIn: number
  damage?: number
  toReturn?: number
  /** The agency's response. If omitted, the agency does not respond. */
  answer?: {
    stance: 'agree' | 'in-part' | 'disagree'
    action: string | null
    reasons?: string
    waits?: true
    file?: string
    reply?: string
  }
  /**
   * A revision after the draft report was sent. The finding's condition is amended to `found` or, if `found` is
   * omitted, the finding is withdrawn.
   */
  revised?: {reason: string; found?: string}
  steps?: FindingStep[]
}

/** A document request of an example engagement. Its dates are days from the start of fieldwork. */
export type DemoDocumentRequest = {what: string; on: number; dueOn: number; deliveredOn: number | null}

/**
 * An auditor's slot in the schedule. `from` and `to` count days from the start of fieldwork or, with `inYear`, from the
 * start of the fiscal year.
 */
type DemoSlot = {
  who: 'chief' | 'auditor' | 'second'
  from: number
  to: number
  days: number
  inYear?: true
  /** The day on which the slot is entered, counted from the start of fieldwork. By default, before the notice. */
  scheduledOn?: number
}

/**
 * The scenario for one example audit engagement, from its opening to its current state. `begins` is the first day of
 * fieldwork, as an offset in days. `of` says whether that offset counts from the start of the fiscal year or from
 * today.
 */
export type DemoEngagement = {
  year: number
  begins: number
  of: 'year' | 'today'
  until: EngagementState
  agency: string
  kit: DemoWorkProgrammeName
  /**
   * The index of a procedure that finds nothing wrong in this engagement, although it does in others with the same work
   * programme.
   */
  passed?: number
  /**
   * The origin of the engagement: `planned` is the index of the auditable area in the year's plan, and `ordered`
   * describes a special order.
   */
  planned?: number
  ordered?: {title: string; kind: AuditKind; reason: string; letter: string; days: number}
  findings: DemoFinding[]
  requests?: DemoDocumentRequest[]
  slots?: DemoSlot[]
  conclusion?: string
  rating?: string
  order?: string
  cancelled?: string
  closesOn?: number
}
