// The tables of the follow-up of tort liability.
import type {Recorded} from '../../paper-columns.ts'

declare module '#core' {
  interface Database {
    tortCase: TortCaseTable
    tortStep: TortStepTable
  }
}

/** The follow-up of one finding's damage, from its first step on. `auditorId` is in charge of it. */
export type TortCaseTable = Recorded & {
  id: string
  unitId: string
  findingId: string
  auditorId: string | null
  closedOn: string | null
  version: number
}

export type StepKind =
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
 * What the agency or the Ministry of Finance did. `amount` is in satang. `persons` (who may be liable) and `words` are
 * confidential. `nextDueOn`: the day its letter sets for what follows. A step that was recorded by mistake stays, with
 * its `withdrawnReason`, and no longer counts.
 */
export type TortStepTable = Recorded & {
  id: string
  caseId: string
  kind: StepKind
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
