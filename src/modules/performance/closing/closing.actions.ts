import {type Deps, insertOrRejectDuplicate, type Tx} from '#core'
import {conflict, invalid, type Problem} from '#lib'
import {
  correctPriorPaperApproval,
  createApprovalSigningPolicyLoader,
  findPaperApproval,
  resolveSubmissionDate,
  submitForApproval,
  validateAmendmentDate,
  validateAmendmentReason,
  withdrawPriorPaperApproval,
  type YearlyDocumentSubmission,
} from '#services/approvals'
import {type PaperActionHandler, recordActionDoneOnPaper} from '#services/from-paper'
import {type Day, fiscalYearEnd} from '#thai'
import {buildFieldError} from '#web/fields'
import {amendResultNotice, readApprovedYearEndScores} from './amendment.ts'
import {findAgreementClosing, listClosingApprovalRequests} from './closing.store.ts'
import {buildResultNotice, readAgencyScores, toPrintedAgencyScore} from './closing.text.ts'
import {
  agreementClosingApprovalKindName,
  agreementClosingOnPaperKind,
  agreementClosings,
  closingSubject,
  type YearEndClosingKey,
} from './closing.ts'

/** Returns the id of a year's closing sheet, which is created if it does not exist. @throws Refusal forbidden */
export async function beginAgreementClosing(tx: Tx, key: YearEndClosingKey): Promise<string> {
  tx.require('propose', closingSubject, key)
  const existing = await findAgreementClosing(tx.db, key)
  const execute = () => agreementClosings.add(tx, null, key, 'begun')
  return existing?.id ?? insertOrRejectDuplicate({execute}, () => conflict('refusal.changed'))
}

/**
 * Validates that a closing sheet is not dated before the end of its fiscal year, and that an amendment is not dated
 * before the previous approval.
 */
function validateDay(field: string, stated: Day, {fiscalYear}: YearEndClosingKey, previous?: Day | null): Problem[] {
  if (previous) return validateAmendmentDate(field, stated, previous)
  const day = fiscalYearEnd(fiscalYear)
  return stated < day ? [buildFieldError(field, 'agreementClosing.problem.beforeEnd', {day})] : []
}

/**
 * Submits the agencies' year-end scores for approval, and stores a snapshot of each score and result notice. If the
 * year's scores were approved before, the request is an amendment and `note` must give the reason.
 * @returns The ID of the approval request.
 * @throws Refusal not-found, forbidden, invalid or conflict.
 */
export async function proposeAgreementClosing(
  tx: Tx,
  deps: Deps,
  id: string,
  input: YearlyDocumentSubmission,
): Promise<string> {
  const closing = await agreementClosings.lockForUpdate(tx, id, 'propose', null)
  const requests = await listClosingApprovalRequests(tx.db, id)
  if (requests.open) throw conflict('decision.problem.onItsWay')
  const {agencies} = await readAgencyScores(tx.db, closing)
  if (agencies.length === 0) throw conflict('agreementClosing.problem.noAgreements')
  const {earlier, note} = input
  const previous = requests.approved[0]?.closedOn
  const problems = [
    ...validateAmendmentReason(requests, input),
    ...validateDay(
      earlier ? 'doneOn' : 'proposedOn',
      earlier?.doneOn ?? resolveSubmissionDate(tx, input),
      closing,
      previous,
    ),
  ]
  if (problems.length > 0) throw invalid(problems)
  agreementClosings.tell(tx, closing, 'proposed', note ? {reason: note} : {})
  if (earlier)
    await recordActionDoneOnPaper(
      tx,
      deps,
      agreementClosingOnPaperKind,
      {subjectId: id, unitId: closing.unitId},
      earlier,
    )
  const decisionId = await submitForApproval(tx, deps, {
    ...input,
    matter: agreementClosingApprovalKindName,
    subjectId: id,
  })
  const {approved} = requests
  const replaced = approved[0] && previous ? await readApprovedYearEndScores(tx.db, approved[0].id, previous) : null
  const scores = agencies.map((agency) => ({
    agreementId: agency.agreement.id,
    decisionId,
    score: agency.calculatedScore,
    notice: JSON.stringify(
      replaced
        ? amendResultNotice(buildResultNotice(agency), toPrintedAgencyScore(agency), replaced, approved.length)
        : buildResultNotice(agency),
    ),
  }))
  await tx.db.insertInto('finalScore').values(scores).execute()
  return decisionId
}

/**
 * Finds the approval of a year-end score sheet that was signed on paper and entered later.
 * @throws Refusal conflict if an amendment has followed that approval.
 */
async function lockPaperApproval(tx: Tx, entry: {id: string; subjectId: string}) {
  const closing = await agreementClosings.locked(tx, entry.subjectId, null)
  return {closing, ...findPaperApproval(await listClosingApprovalRequests(tx.db, closing.id), entry)}
}

export const agreementClosingOnPaperHandler: PaperActionHandler = {
  label: 'agreementClosing.signedAct',
  subject: closingSubject,
  power: createApprovalSigningPolicyLoader(agreementClosingApprovalKindName),
  mayKeep: async (db, ability, {subjectId}) => Boolean(await agreementClosings.one(db, ability, subjectId)),
  async correct(tx, entry, facts, deps) {
    const {closing, decisionId, previousDay} = await lockPaperApproval(tx, entry)
    const problems = validateDay('doneOn', facts.doneOn, closing, previousDay)
    if (problems.length > 0) throw invalid(problems)
    await correctPriorPaperApproval(tx, deps, {...entry, decisionId}, facts)
    agreementClosings.tell(tx, closing, 'approved')
  },
  async withdraw(tx, entry, reason) {
    const {closing, decisionId} = await lockPaperApproval(tx, entry)
    await withdrawPriorPaperApproval(tx, {...entry, decisionId}, reason)
    agreementClosings.tell(tx, closing, 'returned')
  },
}
