import type {MandateKind, Office} from '#core'
import type {Json} from '#lib'
import type {ApprovalEndState, RequestedApproverAction} from './approval-request.ts'

declare module '#core' {
  interface Database {
    decision: DecisionTable
    decisionStep: DecisionStepTable
    decisionReading: {decisionId: string; accountId: string; readAt: string}
  }
}

/**
 * An approval request as it was submitted. `content` is the frozen document and `contentHash` its SHA-256. `names` is
 * JSON with the frozen names by id, the letterhead names and, once decided, the `signedSnapshot`.
 */
export type DecisionTable = {
  id: string
  matter: string
  subject: string
  subjectId: string
  unitId: string
  title: string
  amount: number | null
  content: string
  contentHash: string
  names: Json<Record<string, string>> | null
  note: string | null
  proposedBy: string | null
  proposedByName: string
  proposedAt: string
  proposedOn: string
  /**
   * The request's status. `withdrawn` means that the submitter abandoned it after it was returned, or that its approval
   * was recorded by mistake.
   */
  state: 'open' | ApprovalEndState | 'withdrawn'
  closedAt: string | null
  closedOn: string | null
  /**
   * `differences` is JSON that lists how the records differed from the request when its signature was recorded.
   * `toAmendSince` is the date since which an amendment is pending.
   */
  differences?: string | null
  toAmendSince?: string | null
  version: number
}

export type StepOutcome = 'agree' | 'disagree' | 'sign' | 'decline' | 'approve' | 'reject' | 'note' | 'order' | 'return'
type StepState = 'coming' | 'current' | 'done' | 'passed-over' | 'dropped'
export type SigningCapacity = 'holder' | MandateKind

/**
 * One office's step on an approval route. A request that is returned to an earlier office repeats the steps in a new
 * round.
 */
export type DecisionStepTable = {
  id: string
  decisionId: string
  place: number
  round: number
  office: Office
  kind: RequestedApproverAction
  state: StepState
  matter: string
  unitId: string
  amount: number | null
  proposedBy: string | null
  since: string | null
  /** The day on which the request came to this office: the day the office before it signed. */
  sinceOn: string | null
  outcome: StepOutcome | null
  words: string | null
  /** The number (`place`) of the step to which the request was returned; 0 means the submitter. */
  returnedTo: number | null
  signedBy: string | null
  signedByName: string | null
  capacity: SigningCapacity | null
  mandateId: string | null
  /** The lines under the signature, as JSON. */
  signature: string | null
  /** The day of the signature. */
  signedOn: string | null
  onPaper: number
  recordedAt: string | null
  recordedByName: string | null
}
