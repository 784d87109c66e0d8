// The tables of the follow-up of tort liability.
import type {AuditRecordMetadataColumns} from '../../paper-columns.ts'

declare module '#core' {
  interface Database {
    tortCase: TortCaseTable
    tortStep: TortStepTable
  }
}

/** A tort case, which tracks the liability for one finding's damage. `auditorId` is the auditor in charge. */
export type TortCaseTable = AuditRecordMetadataColumns & {
  id: string
  unitId: string
  findingId: string
  auditorId: string | null
  closedOn: string | null
  version: number
}

export type TortStepKind =
  | 'reported'
  | 'committee'
  | 'inquiry'
  | 'ruling'
  | 'sent'
  | 'exempt'
  | 'opinion'
  | 'order'
  | 'no-liability'
  | 'payment'
  | 'closed'

/**
 * A step that the agency or the Ministry of Finance took in a tort case. `amount` is in satang. `persons` (who may be
 * liable) and `words` are confidential. `nextDueOn` is the due date that the step's letter sets for the next step. A
 * step recorded by mistake is kept with a `withdrawnReason` and no longer counts.
 */
export type TortStepTable = AuditRecordMetadataColumns & {
  id: string
  caseId: string
  kind: TortStepKind
  onDay: string
  letter: string | null
  outcome: 'liable' | 'not-liable' | null
  amount: number | null
  occurredOn: string | null
  nextDueOn: string | null
  persons: string | null
  words: string | null
  withdrawnReason: string | null
}
