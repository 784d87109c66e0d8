// Derives whether an agency has answered a follow-up letter. A report through the agency's own account counts like one
// that came by letter.

import {addDays, type Day} from '#thai'
import {calculateFindingBalance, type FindingRepayment} from '../finding/balance.ts'
import {calculateRepaidAsOf} from '../finding/receipt/receipt.ts'
import type {FindingReceiptTable, FindingTable} from '../finding/tables.ts'

/** A finding with the dates on which its agency has reported on it, and with its receipts. */
export type AnswerableFinding = FindingTable &
  FindingRepayment & {reportedOn: Day[]; receipts: Pick<FindingReceiptTable, 'receivedOn' | 'amount'>[]}

export const isCorrectedOn = ({doneReportedOn, verifiedOn, closedOn}: FindingTable, day: Day): boolean =>
  [doneReportedOn, verifiedOn, closedOn].some((each) => each !== null && each <= day)

export const calculateOutstandingOn = (finding: AnswerableFinding, day: Day): number =>
  calculateFindingBalance({...finding, returned: calculateRepaidAsOf(finding, finding.receipts, day)}).outstanding ?? 0

/** Whether, at the end of `day`, the agency still had to correct a finding or to repay money on it. */
export const needsFollowUpOn = (finding: AnswerableFinding, day: Day): boolean =>
  finding.state !== 'draft' &&
  finding.state !== 'withdrawn' &&
  (!isCorrectedOn(finding, day) || calculateOutstandingOn(finding, day) > 0)

/** `notNeeded` means that the findings were settled without a reply, and `restNotNeeded` that some of them were. */
type ReplyState = 'waiting' | 'partly' | 'replied' | 'restNotNeeded' | 'notNeeded'

/** Derives the reply to a letter as of `day`. `awaited` are the findings that still need an answer. */
export function deriveReply<Finding extends AnswerableFinding>(findings: readonly Finding[], sentOn: Day, day: Day) {
  const findFirst = (days: Day[]) => days.filter((each) => sentOn <= each && each <= day).sort()[0]
  const reports = findings.flatMap(({reportedOn}) => findFirst(reportedOn) ?? [])
  // A receipt alone answers only a finding on which nothing but money is left.
  const findReceiptDay = (finding: Finding) =>
    isCorrectedOn(finding, day) ? findFirst(finding.receipts.map(({receivedOn}) => receivedOn)) : undefined
  const answered = findings.filter((each) => findFirst(each.reportedOn) ?? findReceiptDay(each))
  const awaited = findings.filter((each) => !answered.includes(each) && needsFollowUpOn(each, day))
  // A receipt is older than the letter that encloses it, so its date is used only if there is no report.
  const days = reports.length > 0 ? reports : answered.flatMap((each) => findReceiptDay(each) ?? [])
  const repliedOn = days.sort().at(-1) ?? null
  // A finding that needed nothing any more on the letter's date was not left unanswered.
  const askedCount = findings.filter(
    (each) => answered.includes(each) || awaited.includes(each) || needsFollowUpOn(each, addDays(sentOn, -1)),
  ).length
  const settledState = answered.length < askedCount ? 'restNotNeeded' : 'replied'
  const state: ReplyState =
    awaited.length > 0 ? (repliedOn ? 'partly' : 'waiting') : repliedOn ? settledState : 'notNeeded'
  return {state, repliedOn, awaited, answeredCount: answered.length, askedCount}
}
