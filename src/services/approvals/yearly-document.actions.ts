// The life cycle of a yearly document: submission, approval, amendment, and the correction of an approval from paper.
import type {Deps, Tx} from '#core'
import {conflict, invalid, orNotFound, type Problem} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {recordSignature, type SignatureHandler} from '#services/signatures'
import type {Day} from '#thai'
import type {Input} from '#web'
import {buildFieldError} from '#web/fields'
import type {ApprovalKind, ApprovalSubmissionInput} from './approval-request.ts'
import {correctPriorPaperApproval, type paperApprovalFields, withdrawPriorPaperApproval} from './approved-earlier.ts'
import {submitForApproval} from './decision.actions.ts'
import {createApprovalSigningPolicyLoader} from './office-authority.ts'
import {resolveSubmissionDate} from './proposal-day.ts'
import {readYearlyRequests, type YearlyDocument, type YearlyRecord} from './yearly-document.ts'

/** `earlier` holds the signature details if the document was already signed on paper. */
type Submission = ApprovalSubmissionInput & {earlier?: Input<typeof paperApprovalFields>}

const governor = {office: 'governor', kind: 'decision'} as const

export const yearlyDocumentApprovalRoutes: ApprovalKind['routes'] = [
  {
    id: 'head-of-office',
    label: 'decision.yearly.route.head',
    steps: [{office: 'head-of-office', kind: 'opinion'}, governor],
  },
  {id: 'governor', label: 'decision.yearly.route.governor', steps: [governor]},
]

/** Validates that a document is dated neither before its first possible day nor before the approval that it amends. */
function validateDate<Row extends YearlyRecord>(
  document: YearlyDocument<Row>,
  row: Row,
  {field, day, previousDay}: {field: string; day: Day; previousDay: Day | null | undefined},
): Problem[] {
  const limit = previousDay ? {day: previousDay, problem: 'decision.yearly.beforePrevious'} : document.firstDay?.(row)
  return limit && day < limit.day ? [buildFieldError(field, limit.problem, {day: limit.day})] : []
}

/**
 * Submits a yearly document for approval, built from the current records, or enters its earlier approval on paper.
 * After an approval this is an amendment, which needs a reason.
 * @returns the approval request's ID
 * @throws Refusal not-found, forbidden, invalid, conflict
 */
export async function proposeYearlyDocument<Row extends YearlyRecord>(
  tx: Tx,
  deps: Deps,
  document: YearlyDocument<Row>,
  id: string,
  input: Submission,
): Promise<string> {
  const row = await document.lock(tx, id, 'proposed')
  await document.assertReady(tx, row)
  const {open, approved} = await readYearlyRequests(tx.db, document, row)
  if (open) throw conflict('decision.problem.onItsWay')
  const {earlier, note} = input
  const lacksReason = approved.length > 0 && !note && !document.hasAmendmentDraft
  const problems = [
    ...(lacksReason ? [buildFieldError('note', 'form.required')] : []),
    ...validateDate(document, row, {
      field: earlier ? 'doneOn' : 'proposedOn',
      day: earlier?.doneOn ?? resolveSubmissionDate(tx, input),
      previousDay: approved[0]?.closedOn,
    }),
  ]
  if (problems.length > 0) throw invalid(problems)
  await document.recordChange(tx, row, 'proposed', {reason: note})
  const signed =
    earlier && (await recordSignature(tx, deps, document.paperAct, {subjectId: id, unitId: row.unitId}, earlier))
  const decisionId = await submitForApproval(tx, deps, {
    ...input,
    earlier: signed,
    matter: document.matterOf(row),
    subjectId: id,
  })
  await document.afterSubmission?.(tx, row, decisionId, approved)
  return decisionId
}

/** Makes the last approved text the current edition again, after the approval of an amendment was undone. */
async function restoreApprovedEdition<Row extends YearlyRecord>(
  tx: Tx,
  deps: Deps,
  document: YearlyDocument<Row>,
  row: Row,
): Promise<void> {
  const template = document.templateOf?.(row)
  const on = template && (await readYearlyRequests(tx.db, document, row)).approved[0]?.closedOn
  if (!template || !on) return
  await archiveIssuedDocument(tx, deps, {...template, draw: () => template.draw(deps, tx.db, row.id, on)}, row.id, {on})
}

/** Builds the part of an `ApprovalKind` that follows from the life cycle. */
export const buildYearlyApprovalHooks = <Row extends YearlyRecord>(
  document: YearlyDocument<Row>,
): Pick<ApprovalKind, 'subject' | 'routes' | 'propose' | 'ended' | 'reopen'> => ({
  subject: document.subject,
  routes: yearlyDocumentApprovalRoutes,
  propose: (tx, deps, id, input) => proposeYearlyDocument(tx, deps, document, id, input),
  async ended(tx, id, {state, decisionId}, deps) {
    const change = state === 'approved' ? 'approved' : 'returned'
    const row = await document.lock(tx, id, change)
    await document.recordChange(tx, row, change, {decisionId})
    if (change === 'returned') await restoreApprovedEdition(tx, deps, document, row)
  },
  reopen: async (tx, id) => document.recordChange(tx, await document.lock(tx, id, 'reopened'), 'reopened', {}),
})

/**
 * Locks the record and finds the approval request that was created when `entry` was entered from paper.
 * @throws Refusal conflict if an amendment has been submitted since
 */
async function lockPaperApproval<Row extends YearlyRecord>(
  tx: Tx,
  document: YearlyDocument<Row>,
  entry: {id: string; subjectId: string},
  change: 'corrected' | 'withdrawn',
) {
  const row = await document.lock(tx, entry.subjectId, change)
  const {all, open, approved} = await readYearlyRequests(tx.db, document, row)
  // The request is stored just after the entry, and IDs increase over time.
  const request = all.findLast(({id}) => id > entry.id)
  if (open || !request || request !== approved[0]) throw conflict('decision.earlier.superseded')
  return {row, decisionId: request.id, previousDay: approved[1]?.closedOn}
}

/** Builds the handler of the document's `paperAct`. `label` is a message key. */
export const buildYearlyPaperHandler = <Row extends YearlyRecord>(
  document: YearlyDocument<Row>,
  label: string,
): SignatureHandler => ({
  label,
  subject: document.subject,
  async power(typing, actedOn) {
    const row = orNotFound(await document.find(typing.db, actedOn.subjectId))
    return createApprovalSigningPolicyLoader(document.matterOf(row))(typing, actedOn)
  },
  mayKeep: (db, ability, {subjectId}) => document.mayCorrect(db, ability, subjectId),
  async correct(tx, entry, facts, deps) {
    const {row, decisionId, previousDay} = await lockPaperApproval(tx, document, entry, 'corrected')
    const problems = validateDate(document, row, {field: 'doneOn', day: facts.doneOn, previousDay})
    if (problems.length > 0) throw invalid(problems)
    await correctPriorPaperApproval(tx, deps, {...entry, decisionId}, facts)
    await document.recordChange(tx, row, 'corrected', {decisionId})
  },
  async withdraw(tx, entry, reason, deps) {
    const {row, decisionId} = await lockPaperApproval(tx, document, entry, 'withdrawn')
    await withdrawPriorPaperApproval(tx, {...entry, decisionId}, reason)
    await document.recordChange(tx, row, 'withdrawn', {decisionId, reason})
    await restoreApprovedEdition(tx, deps, document, row)
  },
})
