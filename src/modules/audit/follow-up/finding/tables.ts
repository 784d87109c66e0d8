// The tables of findings, of their follow-up, and of the reports about them.

import type {Json} from '#lib'
import type {Recorded} from '../../paper-columns.ts'

declare module '#core' {
  interface Database {
    finding: FindingTable
    findingEdition: FindingEditionTable
    findingResponse: FindingResponseTable
    followUp: FollowUpTable
    sourceReply: SourceReplyTable
    engagementReport: EngagementReportTable
    reportOrder: ReportOrderTable
    annualAuditReport: AnnualAuditReportTable
  }
}

/** `issued`, `responded` and `in-progress` are open. Only the audit unit sees a draft. */
export type FindingState = 'draft' | 'issued' | 'responded' | 'in-progress' | 'closed' | 'withdrawn'

/**
 * A finding of an engagement, or one of another body that was registered here (`engagementId` null). Amounts are in
 * satang. The agency sees it from `issuedOn`. The follow-up: `percent` is the agency's latest figure, without a completion
 * that waits for its head; `doneAwaitsHeadOn`, its contact reported it as put right, which its head has yet to confirm;
 * `doneReportedOn`, the agency reported it as put right; `extensionAskedOn`, a request for more time is waiting;
 * `verifiedOn`, an auditor confirmed that it was put right. Null until it is amended: `edition`; `answerDueOn`, the
 * agency's time to answer that edition; `reissuedOn`, the last amendment that came before its first answer.
 */
export type FindingTable = Recorded & {
  id: string
  unitId: string
  provinceId: string
  engagementId: string | null
  source: string
  sourceLetter: string | null
  /** Only for a finding of another body: its subject in the universe, in the fiscal year in which it was chosen. */
  auditableId: string | null
  receivedOn: string | null
  /** When the reply that is still owed to that body is due. Null if none is owed. */
  replyDueOn: string | null
  agencyId: string
  number: number
  title: string
  criteria: string | null
  conditionFound: string | null
  cause: string | null
  effect: string | null
  recommendation: string | null
  /** The citation of the earlier finding that it repeats. */
  repeatOf: string | null
  severity: string
  owner: string | null
  dueOn: string | null
  damage: number | null
  wronglyPaid: number | null
  toReturn: number | null
  returned: number | null
  seriousNotedOn: string | null
  seriousReportedOn: string | null
  seriousLetter: string | null
  state: FindingState
  issuedOn: string | null
  edition: number | null
  answerDueOn: string | null
  reissuedOn: string | null
  respondedOn: string | null
  lastFollowedUpOn: string | null
  closedOn: string | null
  closureVerified: number
  percent: number | null
  doneAwaitsHeadOn: string | null
  doneReportedOn: string | null
  extensionAskedOn: string | null
  verifiedOn: string | null
  version: number
}

/**
 * An amendment or the withdrawal of an issued finding. It is `proposed` until a second person issues or drops it, and
 * `with-governor` where that person is the governor. `content` is JSON: the finding as it stood, and what changes.
 */
export type FindingEditionTable = Recorded & {
  id: string
  findingId: string
  edition: number
  kind: 'amendment' | 'withdrawal'
  reason: string
  content: string
  answerDays: number | null
  state: 'proposed' | 'with-governor' | 'issued' | 'dropped'
  proposedBy: string | null
  proposedOn: string
  endedOn: string | null
  endedByName: string | null
  way: 'colleague' | 'second-look' | 'governor' | null
  letter: string | null
  droppedWords: string | null
  version: number
}

/**
 * The agency's response to a finding. It counts once the head of the agency has confirmed it; until then he can return
 * it. `edition` is the finding's edition that it answers, null for the first; `reply` is what the auditors say to it;
 * `reportedOn`, it went to the governor in a report.
 */
export type FindingResponseTable = {
  id: string
  findingId: string
  stance: 'agree' | 'in-part' | 'disagree'
  reasons: string | null
  action: string | null
  owner: string | null
  actionDueOn: string | null
  givenBy: string | null
  givenByName: string
  givenOn: string
  confirmedByName: string | null
  confirmedOn: string | null
  returnedByName: string | null
  returnedOn: string | null
  returnedWords: string | null
  edition: number | null
  reply: string | null
  repliedOn: string | null
  repliedByName: string | null
  reportedOn: string | null
  recordedAt: string
  version: number
}

export type FollowUpKind =
  | 'progress'
  | 'progress-withdrawn'
  | 'step-withdrawn'
  | 'done-confirmed'
  | 'done-returned'
  | 'ordered'
  | 'order-lifted'
  | 'followed-up'
  | 'extension-asked'
  | 'extension-granted'
  | 'extension-refused'
  | 'verified'
  | 'not-verified'
  | 'closed'
  | 'debt-raised'
  | 'reopened'
  | 'amended'
  | 'withdrawn'

/**
 * The history of a finding since its issue. Rows are only added: a mistaken one is named by a later `withdrawsId`.
 * `wasDueOn` and `wasReturned` are what the step replaced; steps of earlier versions lack them.
 */
export type FollowUpTable = Recorded & {
  id: string
  findingId: string
  kind: FollowUpKind
  withdrawsId: string | null
  onDay: string
  /** The date from which the round that the follow-up answers counts. Null if no round was chosen. */
  roundCountsFrom: string | null
  words: string
  percent: number | null
  newDueOn: string | null
  wasDueOn: string | null
  returned: number | null
  wasReturned: number | null
  unreturnedReason: string | null
  accountId: string | null
  officialId: string | null
}

/** A letter in reply to the body that reported a finding. One that was recorded by mistake has a `withdrawnReason`. */
export type SourceReplyTable = Recorded & {
  id: string
  findingId: string
  letter: string
  sentOn: string
  /** The date from which the round that the reply answers counts. Null if no round was chosen. */
  roundCountsFrom: string | null
  wasDueOn: string | null
  words: string | null
  withdrawnReason: string | null
}

/** `noted`: the governor took note of the report; `ordered`: he also gave the orders it proposed. */
export type ReportState = 'draft' | 'proposed' | 'noted' | 'ordered' | 'superseded'

/** The final report of an engagement to the governor. `document` is the paper as JSON, stored when it was proposed. */
export type EngagementReportTable = Recorded & {
  id: string
  engagementId: string
  unitId: string
  edition: number
  summary: string
  rating: string | null
  disclosure: string | null
  document: string | null
  state: ReportState
  governorWords: string | null
  decisionId: string | null
  version: number
}

/** What the governor is asked to order an agency to do, and by when. `findingIds` (JSON) get that day as their deadline. */
export type ReportOrderTable = {
  id: string
  reportId: string
  position: number
  agencyId: string
  what: string
  byWhen: string | null
  /** The day that he wrote instead when he signed. */
  writtenDay: string | null
  findingIds: Json<string[]> | null
}

/**
 * The audit unit's annual report, with the four parts required by law. Its figures come from the records until it is
 * proposed.
 */
export type AnnualAuditReportTable = Recorded & {
  id: string
  unitId: string
  fiscalYear: number
  overview: string | null
  significantRisks: string | null
  fraudRisk: string | null
  complaintSystem: string | null
  financialControl: string | null
  lawsuits: string | null
  document: string | null
  figures: string | null
  state: Exclude<ReportState, 'ordered' | 'superseded'>
  notedOn: string | null
  decisionId: string | null
  version: number
}
