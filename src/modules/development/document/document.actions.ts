import {type Deps, insertOrRejectDuplicate, type Reader, type Tx} from '#core'
import {conflict, invalid} from '#lib'
import {
  correctPriorPaperApproval,
  createApprovalSigningPolicyLoader,
  findPaperApproval,
  submitForApproval,
  validateAmendmentDate,
  validateAmendmentReason,
  withdrawPriorPaperApproval,
  type YearlyDocumentSubmission,
} from '#services/approvals'
import {archiveIssuedDocument} from '#services/documents'
import {type PaperActionHandler, recordActionDoneOnPaper} from '#services/from-paper'
import {listProvinceDecorationProposals} from '../decoration/decoration.store.ts'
import {findDevelopmentYear} from '../year/year.store.ts'
import {developmentDocumentTemplate} from './document.paper.ts'
import {findDevelopmentDocument, readDevelopmentApprovals} from './document.store.ts'
import {
  type DevelopmentDocumentKey,
  developmentApprovalOnPaperKey,
  developmentDocumentSubject,
  developmentDocuments,
  developmentPlanDocumentType,
} from './document.ts'

/** Returns the id of a year's document, which is created if it does not exist. @throws Refusal forbidden */
export async function ensureDevelopmentDocument(tx: Tx, key: DevelopmentDocumentKey): Promise<string> {
  tx.require('propose', developmentDocumentSubject, key)
  const existing = await findDevelopmentDocument(tx.db, key)
  const execute = () => developmentDocuments.add(tx, null, key, 'begun')
  return existing?.id ?? insertOrRejectDuplicate({execute}, () => conflict('refusal.changed'))
}

async function assertHasContent(db: Reader, {unitId, matter, year}: DevelopmentDocumentKey): Promise<void> {
  if (matter === developmentPlanDocumentType) {
    if (!(await findDevelopmentYear(db, {unitId, fiscalYear: year})))
      throw conflict('developmentDocument.problem.noAims')
  } else if ((await listProvinceDecorationProposals(db, unitId, year)).length === 0)
    throw conflict('developmentDocument.problem.nobody')
}

/**
 * Submits the document for approval, built from the current records. After an approval this is an amendment, and `note`
 * must give the reason.
 * @returns the approval request's ID
 * @throws Refusal not-found, forbidden, invalid, conflict
 */
export async function proposeDevelopmentDocument(
  tx: Tx,
  deps: Deps,
  id: string,
  input: YearlyDocumentSubmission,
): Promise<string> {
  const document = await developmentDocuments.lockForUpdate(tx, id, 'propose', null)
  const requests = await readDevelopmentApprovals(tx.db, document)
  if (requests.open) throw conflict('decision.problem.onItsWay')
  await assertHasContent(tx.db, document)
  const {earlier, note} = input
  const problems = [
    ...validateAmendmentReason(requests, input),
    ...(earlier ? validateAmendmentDate('doneOn', earlier.doneOn, requests.approved[0]?.closedOn) : []),
  ]
  if (problems.length > 0) throw invalid(problems)
  developmentDocuments.tell(tx, document, 'proposed', note ? {reason: note} : {})
  if (earlier)
    await recordActionDoneOnPaper(
      tx,
      deps,
      developmentApprovalOnPaperKey,
      {subjectId: id, unitId: document.unitId},
      earlier,
    )
  return submitForApproval(tx, deps, {...input, matter: document.matter, subjectId: id})
}

/**
 * Handles an approval request that ended without approval. The last approved version of the document, if any, becomes
 * the current archived version again.
 */
export async function restoreLastApprovedDocument(tx: Tx, deps: Deps, id: string): Promise<void> {
  const document = await developmentDocuments.locked(tx, id, null)
  const on = (await readDevelopmentApprovals(tx.db, document)).approved[0]?.closedOn
  if (on) await archiveIssuedDocument(tx, deps, developmentDocumentTemplate(document.matter), id, {on})
  developmentDocuments.tell(tx, document, 'returned')
}

/**
 * Locks the document and finds the approval to which an 'approved on paper' record refers. Such a record is made when
 * the document was signed outside Mukda and entered later.
 * @throws Refusal conflict if the document was amended after that approval
 */
async function lockPaperApproval(tx: Tx, entry: {id: string; subjectId: string}) {
  const document = await developmentDocuments.locked(tx, entry.subjectId, null)
  return {document, ...findPaperApproval(await readDevelopmentApprovals(tx.db, document), entry)}
}

export const developmentApprovalOnPaperHandler: PaperActionHandler = {
  label: 'developmentDocument.signedAct',
  subject: developmentDocumentSubject,
  async labelOf({db}, id) {
    const document = await findDevelopmentDocument(db, {id})
    return document && `developmentDocument.matter.${document.matter}`
  },
  async power(typing, actedOn) {
    const document = await findDevelopmentDocument(typing.db, {id: actedOn.subjectId})
    return createApprovalSigningPolicyLoader(document?.matter ?? developmentPlanDocumentType)(typing, actedOn)
  },
  mayKeep: async (db, ability, {subjectId}) => Boolean(await developmentDocuments.one(db, ability, subjectId)),
  async correct(tx, entry, facts, deps) {
    const {document, decisionId, previousDay} = await lockPaperApproval(tx, entry)
    const problems = validateAmendmentDate('doneOn', facts.doneOn, previousDay)
    if (problems.length > 0) throw invalid(problems)
    await correctPriorPaperApproval(tx, deps, {...entry, decisionId}, facts)
    developmentDocuments.tell(tx, document, 'approved')
  },
  async withdraw(tx, entry, reason, deps) {
    const {decisionId} = await lockPaperApproval(tx, entry)
    await withdrawPriorPaperApproval(tx, {...entry, decisionId}, reason)
    await restoreLastApprovedDocument(tx, deps, entry.subjectId)
  },
}
