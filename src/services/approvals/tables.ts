import type {Office} from '#core'
import type {Json} from '#lib'
import type {SignatureTable} from '#services/signatures'
import type {Day} from '#thai'
import type {ApprovalEndState, RequestedApproverAction} from './approval-request.ts'

declare module '#core' {
  interface Database {
    decision: DecisionTable
    decisionStep: DecisionStepRow
    decisionReading: {decisionId: string; accountId: string; readAt: string}
  }
}

/**
 * An approval request. `content` is a snapshot of the document at submission, and `contentHash` is its SHA-256. `names`
 * is JSON with the names in the document (by ID) and in its letterhead, as they were at submission. Once the request is
 * decided, `names` also holds the `signedSnapshot`.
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
  /** The facts that `content` states, as JSON. Null if an earlier release submitted the request. */
  facts: string | null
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
   * The data in Mukda may no longer match a document by the time its signature is recorded. `differences` lists those
   * mismatches as JSON. `toAmendSince` is the date since which the document has needed an amendment.
   */
  differences?: string | null
  toAmendSince?: string | null
  version: number
}

export type StepOutcome = 'agree' | 'disagree' | 'sign' | 'decline' | 'approve' | 'reject' | 'note' | 'order' | 'return'
type StepState = 'coming' | 'current' | 'done' | 'passed-over' | 'dropped'
/**
 * One office's step on an approval route. A request that is returned to an earlier office repeats the steps in a new
 * round.
 */
export type DecisionStepRow = {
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
  /**
   * The date on which the request reached this step's approver, which is the date on which the previous approver
   * signed.
   */
  sinceOn: string | null
  outcome: StepOutcome | null
  words: string | null
  /** The number (`place`) of the step to which the request was returned; 0 means the submitter. */
  returnedTo: number | null
  /** The signer's account, which may follow the request from then on. */
  signedBy: string | null
  signatureId: string | null
}

/** A step with the columns of its signature, which are null until the step is signed. `signature` holds the lines. */
export type DecisionStepTable = DecisionStepRow &
  Pick<SignatureTable, 'capacity' | 'unverified' | 'comparedByName'> & {
    act: string | null
    signedByName: string | null
    signature: string | null
    signedOn: Day | null
    onPaper: number
    scans: SignatureTable['scans'] | null
    recordedAt: string | null
    recordedByName: string | null
  }
