import {type Deps, insertOrRefuse, type Reader, type Tx} from '#core'
import {conflict, invalid} from '#lib'
import {
  approvalPower,
  correctEarlierApproval,
  findPaperApproval,
  propose,
  validateAmendmentDay,
  validateAmendmentReason,
  withdrawEarlierApproval,
  type YearlyProposal,
} from '#services/approvals'
import {archiveIssued} from '#services/documents'
import {markFromPaper, type PaperAct} from '#services/from-paper'
import {listedProposals} from '../decoration/decoration.store.ts'
import {yearPlanOf} from '../year/year.store.ts'
import {documentTemplate} from './document.paper.ts'
import {findDocument, readRequests} from './document.store.ts'
import {type DocumentKey, documentSubject, documents, planMatter, signedAct} from './document.ts'

/** Returns the id of a year's document, which is created if it does not exist. @throws Refusal forbidden */
export async function beginDocument(tx: Tx, key: DocumentKey): Promise<string> {
  tx.require('propose', documentSubject, key)
  const existing = await findDocument(tx.db, key)
  const execute = () => documents.add(tx, null, key, 'begun')
  return existing?.id ?? insertOrRefuse({execute}, () => conflict('refusal.changed'))
}

async function assertHasContent(db: Reader, {unitId, matter, year}: DocumentKey): Promise<void> {
  if (matter === planMatter) {
    if (!(await yearPlanOf(db, {unitId, fiscalYear: year}))) throw conflict('developmentDocument.problem.noAims')
  } else if ((await listedProposals(db, unitId, year)).length === 0)
    throw conflict('developmentDocument.problem.nobody')
}

/**
 * Submits the document for approval, built from the current records. After an approval this is an amendment, and `note`
 * must give the reason.
 * @returns the approval request's ID
 * @throws Refusal not-found, forbidden, invalid, conflict
 */
export async function proposeDocument(tx: Tx, deps: Deps, id: string, input: YearlyProposal): Promise<string> {
  const document = await documents.lockForUpdate(tx, id, 'propose', null)
  const requests = await readRequests(tx.db, document)
  if (requests.open) throw conflict('decision.problem.onItsWay')
  await assertHasContent(tx.db, document)
  const {earlier, note} = input
  const problems = [
    ...validateAmendmentReason(requests, input),
    ...(earlier ? validateAmendmentDay('doneOn', earlier.doneOn, requests.approved[0]?.closedOn) : []),
  ]
  if (problems.length > 0) throw invalid(problems)
  documents.tell(tx, document, 'proposed', note ? {reason: note} : {})
  if (earlier) await markFromPaper(tx, deps, signedAct, {subjectId: id, unitId: document.unitId}, earlier)
  return propose(tx, deps, {...input, matter: document.matter, subjectId: id})
}

/** Records that a request ended without approval. If its text was archived, the previous approved text is current again. */
export async function restoreApproval(tx: Tx, deps: Deps, id: string): Promise<void> {
  const document = await documents.locked(tx, id, null)
  const on = (await readRequests(tx.db, document)).approved[0]?.closedOn
  if (on) await archiveIssued(tx, deps, documentTemplate(document.matter), id, {on})
  documents.tell(tx, document, 'returned')
}

/**
 * Locks the document and finds the approval that was recorded from paper by this entry.
 * @throws Refusal conflict if an amendment has followed that approval
 */
async function lockPaperApproval(tx: Tx, entry: {id: string; subjectId: string}) {
  const document = await documents.locked(tx, entry.subjectId, null)
  return {document, ...findPaperApproval(await readRequests(tx.db, document), entry)}
}

export const documentSigned: PaperAct = {
  label: 'developmentDocument.signedAct',
  subject: documentSubject,
  async labelOf({db}, id) {
    const document = await findDocument(db, {id})
    return document && `developmentDocument.matter.${document.matter}`
  },
  async power(typing, actedOn) {
    const document = await findDocument(typing.db, {id: actedOn.subjectId})
    return approvalPower(document?.matter ?? planMatter)(typing, actedOn)
  },
  mayKeep: async (db, ability, {subjectId}) => Boolean(await documents.one(db, ability, subjectId)),
  async correct(tx, entry, facts, deps) {
    const {document, decisionId, previousDay} = await lockPaperApproval(tx, entry)
    const problems = validateAmendmentDay('doneOn', facts.doneOn, previousDay)
    if (problems.length > 0) throw invalid(problems)
    await correctEarlierApproval(tx, deps, {...entry, decisionId}, facts)
    documents.tell(tx, document, 'approved')
  },
  async withdraw(tx, entry, reason, deps) {
    const {decisionId} = await lockPaperApproval(tx, entry)
    await withdrawEarlierApproval(tx, {...entry, decisionId}, reason)
    await restoreApproval(tx, deps, entry.subjectId)
  },
}
