// Shared code for documents that are approved once a year, such as the staff development plan and the year-end score
// sheet. A document's own database row only identifies it. Its text, status, dates and signatures are stored in its
// approval requests. Any request after the first approval is an amendment.
import type {Reader, Translate} from '#core'
import {conflict, type Problem} from '#lib'
import type {Day} from '#thai'
import type {Input} from '#web'
import {buildFieldError} from '#web/fields'
import type {ApprovalKind, ApprovalSubmissionInput} from './approval-request.ts'
import type {paperApprovalFields} from './approved-earlier.ts'
import {decisionStateBadge} from './decision.page.ts'
import {listRecordDecisions} from './decision.store.ts'
import {decisionPath} from './decision.ts'

/**
 * The input for submitting a yearly document. `earlier` holds the signature details if it was already signed on paper.
 */
export type YearlyDocumentSubmission = ApprovalSubmissionInput & {earlier?: Input<typeof paperApprovalFields>}

const governor = {office: 'governor', kind: 'decision'} as const

export const yearlyDocumentApprovalRoutes: ApprovalKind['routes'] = [
  {
    id: 'head-of-office',
    label: 'decision.yearly.route.head',
    steps: [{office: 'head-of-office', kind: 'opinion'}, governor],
  },
  {id: 'governor', label: 'decision.yearly.route.governor', steps: [governor]},
]

/** Reads the approval requests of a document, latest first. A document that was not begun has no id and no requests. */
export async function readDocumentApprovalRequests(db: Reader, subject: string, id: string | undefined) {
  const all = id ? await listRecordDecisions(db, subject, id) : []
  return {all, open: all.find(({state}) => state === 'open'), approved: all.filter(({state}) => state === 'approved')}
}

export type DocumentApprovalRequests = Awaited<ReturnType<typeof readDocumentApprovalRequests>>

/** An amendment cannot be dated before the approval that it amends. */
export const validateAmendmentDate = (field: string, stated: Day, previousDay?: Day | null): Problem[] =>
  previousDay && stated < previousDay
    ? [buildFieldError(field, 'decision.yearly.beforePrevious', {day: previousDay})]
    : []

/**
 * Requires a note giving the reason when an already approved document is submitted again as an amendment. Before the
 * first approval, the note is optional.
 */
export const validateAmendmentReason = (
  {approved}: DocumentApprovalRequests,
  {note}: ApprovalSubmissionInput,
): Problem[] => (approved.length > 0 && !note ? [buildFieldError('note', 'form.required')] : [])

/**
 * Finds the approval request that was created when a document signed on paper was entered (`entry`). Also returns the
 * date of the document's previous approval.
 * @throws Refusal conflict if an amendment has been submitted since
 */
export function findPaperApproval({all, open, approved}: DocumentApprovalRequests, entry: {id: string}) {
  // Find the approval request that was created when this paper approval was entered. The request is stored just after
  // the entry, and IDs increase over time. It is therefore the oldest request with an ID greater than the entry's.
  const request = all.findLast(({id}) => id > entry.id)
  if (open || !request || request !== approved[0]) throw conflict('decision.earlier.superseded')
  return {decisionId: request.id, previousDay: approved[1]?.closedOn}
}

/** Returns the status, the main action and the list of requests for the page of the document at `path`. */
export function describeDocumentRequests({all, open, approved}: DocumentApprovalRequests, path: string, t: Translate) {
  const current = open ?? approved[0]
  return {
    status: current ? decisionStateBadge(current.state, t) : {label: t('decision.yearly.draft'), tone: 'neutral'},
    next: open
      ? {label: t('decision.yearly.openRequest'), href: decisionPath(open.id)}
      : {label: t(current ? 'decision.yearly.amend' : 'decision.yearly.propose'), href: `${path}/proposal`},
    requests: all.map(({id, title, state}) => ({title, href: decisionPath(id), badge: decisionStateBadge(state, t)})),
  }
}
