// The tables of findings, of their follow-up, and of the reports about them.

import type {Json} from '#lib'
import type {AuditRecordMetadataColumns} from '../../paper-columns.ts'

declare module '#core' {
  interface Database {
    finding: FindingTable
    findingEdition: FindingEditionTable
    findingResponse: FindingResponseTable
    followUp: FollowUpTable
    findingReceipt: FindingReceiptTable
    sourceReply: ExternalAuditorReplyTable
    engagementReport: EngagementReportTable
    reportOrder: ProposedAgencyOrderTable
    annualAuditReport: AnnualAuditReportTable
  }
}

/** The status of a finding. `issued`, `responded` and `in-progress` count as open. Only the audit unit sees a draft. */
export type FindingState = 'draft' | 'issued' | 'responded' | 'in-progress' | 'closed' | 'withdrawn'

/**
 * A finding of an engagement, or a registered finding of another body (`engagementId` is null). Amounts are in satang.
 * The agency sees the finding from `issuedOn`.
 * Follow-up columns:
 * - `returned`: the amount repaid that the draft stated, plus all receipts.
 * - `percent`: the agency's latest progress figure, ignoring a completion that its head has not confirmed.
 * - `doneAwaitsHeadOn`: when the agency's contact reported a completion that its head has yet to confirm.
 * - `doneReportedOn`: when the agency reported completion.
 * - `extensionAskedOn`: the date of a pending request for an extension.
 * - `verifiedOn`: when an auditor verified the completion.
 * - `letterId`: the further draft letter that notified the agency. Null if it was the engagement's first letter.
 * - `letterDueOn`: the due date that this further letter states. An amendment does not change it.
 * - `answerDueOn`: the due date of the agency's response, if a further letter or an amendment has set one.
 * Columns that are null until the finding is amended:
 * - `edition`: the number of the current version.
 * - `reissuedOn`: the date of the last amendment before the agency's first response.
 */
export type FindingTable = AuditRecordMetadataColumns & {
  id: string
  unitId: string
  provinceId: string
  engagementId: string | null
  source: string
  sourceLetter: string | null
  /**
   * For a finding reported by an outside body, the auditable area that it concerns; otherwise null. Areas have one row
   * per fiscal year, and this is the row that the user selected.
   */
  auditableId: string | null
  receivedOn: string | null
  /** The due date of the reply owed to the body that reported the finding. Null if no reply is owed. */
  replyDueOn: string | null
  agencyId: string
  /** The findings that are common to several agencies share this ID and their number. */
  commonId: string | null
  number: number
  title: string
  criteria: string | null
  conditionFound: string | null
  /** What was found at this agency, beyond the condition that a common finding states for all. */
  ownCondition: string | null
  cause: string | null
  effect: string | null
  recommendation: string | null
  /** The citation of the earlier finding that this finding repeats. */
  repeatOf: string | null
  severity: string
  /** The name of a category in the office's list, as it was when the category was chosen. */
  category: string | null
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
  letterId: string | null
  letterDueOn: string | null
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
 * An amendment or withdrawal of an issued finding. Its status is `proposed` until a second person issues or drops it,
 * or `with-governor` if that person is the governor. `content` is JSON with the previous finding and the changes.
 */
export type FindingEditionTable = AuditRecordMetadataColumns & {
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
 * The agency's response to a finding. The response counts once the agency's head confirms it, and until then the head
 * can return it. `edition` is the version of the finding that is answered (null for the first), `reply` is the
 * auditors' reply, and `reportedOn` is when the response went to the governor in a report.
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
  | 'letter-received'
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
 * One step in the history of an issued finding. Rows are only appended: a mistaken step is withdrawn by a later row
 * that names it in `withdrawsId`. `wasDueOn` holds the value that the step replaced, and is null in rows written by older
 * versions of Mukda. Only those versions wrote the running totals `returned` and `wasReturned`, which became receipts.
 */
export type FollowUpTable = AuditRecordMetadataColumns & {
  id: string
  findingId: string
  kind: FollowUpKind
  withdrawsId: string | null
  onDay: string
  /**
   * Findings must be followed up at regular intervals. This is the start date of the interval that the auditor recorded
   * this follow-up for, or null if none was chosen.
   */
  roundCountsFrom: string | null
  words: string
  percent: number | null
  newDueOn: string | null
  wasDueOn: string | null
  /** The finding's `answerDueOn` before an amendment. */
  wasAnswerDueOn: string | null
  returned: number | null
  wasReturned: number | null
  unreturnedReason: string | null
  accountId: string | null
  officialId: string | null
}

/**
 * Money that an agency repaid on a finding, in satang. `followUpId` is the step with which it was entered. The amount is
 * negative if it comes from a running total that was lower than the total before it.
 */
export type FindingReceiptTable = AuditRecordMetadataColumns & {
  id: string
  findingId: string
  followUpId: string | null
  receivedOn: string
  amount: number
  reference: string | null
  version: number
}

/** A reply letter to the body that reported a finding. A reply recorded by mistake has a `withdrawnReason`. */
export type ExternalAuditorReplyTable = AuditRecordMetadataColumns & {
  id: string
  findingId: string
  letter: string
  sentOn: string
  /**
   * Some findings require a reply at regular intervals. This is the start date of the interval that this reply is for,
   * or null if none was chosen.
   */
  roundCountsFrom: string | null
  wasDueOn: string | null
  words: string | null
  withdrawnReason: string | null
}

/**
 * The status of an audit report. `noted` means that the governor took note of it, and `ordered` that the governor also
 * gave the proposed orders.
 */
export type ReportState = 'draft' | 'proposed' | 'noted' | 'ordered' | 'superseded'

/**
 * The final report of an engagement to the governor. `document` is the report's content as JSON, frozen at submission.
 */
export type EngagementReportTable = AuditRecordMetadataColumns & {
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

/**
 * An order to an agency that a report proposes to the governor. The order's due date becomes the due date of the
 * findings in `findingIds` (JSON).
 */
export type ProposedAgencyOrderTable = {
  id: string
  reportId: string
  position: number
  agencyId: string
  what: string
  byWhen: string | null
  /** The due date that the governor wrote when signing, in place of the proposed `byWhen`. */
  writtenDay: string | null
  findingIds: Json<string[]> | null
}

/**
 * The audit unit's annual report, with the parts required by law. Its figures are calculated from the records until
 * the report is submitted. In a draft, a text is null while it follows its proposal.
 */
export type AnnualAuditReportTable = AuditRecordMetadataColumns & {
  id: string
  unitId: string
  fiscalYear: number
  overview: string | null
  mainFindings: string | null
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
