import type {MandateKind, Office} from '#core'
import type {Json} from '#lib'
import type {Ending, RequestedAct} from './paper.ts'

declare module '#core' {
  interface Database {
    decision: DecisionTable
    decisionStep: DecisionStepTable
    decisionReading: {decisionId: string; accountId: string; readAt: string}
  }
}

/**
 * An approval request as it was proposed. `content` is frozen and `contentHash` is its SHA-256; `names` are the names
 * in it, by id, those in its head, and the `signedSnapshot` of a decided request, as JSON.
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
  /** `withdrawn`: the request was returned and its proposer gave the matter up. */
  state: 'open' | Ending | 'withdrawn'
  closedAt: string | null
  closedOn: string | null
  /** How the records differed from it when it was recorded as signed, as JSON; and since when that waits to be amended. */
  differences?: string | null
  toAmendSince?: string | null
  version: number
}

export type Outcome = 'agree' | 'disagree' | 'sign' | 'decline' | 'approve' | 'reject' | 'note' | 'order' | 'return'
type StepState = 'coming' | 'current' | 'done' | 'passed-over' | 'dropped'
export type Capacity = 'holder' | MandateKind

/** One office on the route. A request returned to an earlier office goes up again in another round. */
export type DecisionStepTable = {
  id: string
  decisionId: string
  place: number
  round: number
  office: Office
  kind: RequestedAct
  state: StepState
  matter: string
  unitId: string
  amount: number | null
  proposedBy: string | null
  since: string | null
  /** The day on which the request came to this office: the day the office before it signed. */
  sinceOn: string | null
  outcome: Outcome | null
  words: string | null
  /** The place the request was returned to; 0 is the proposer. */
  returnedTo: number | null
  signedBy: string | null
  signedByName: string | null
  capacity: Capacity | null
  mandateId: string | null
  /** The lines under the signature, as JSON. */
  signature: string | null
  /** The day of the signature. */
  signedOn: string | null
  onPaper: number
  recordedAt: string | null
  recordedByName: string | null
}
