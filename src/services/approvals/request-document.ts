// Decides whom a document names that is signed through an approval request, from its draft until it is signed.

import {canSome, type Deps, type Reader} from '#core'
import {
  buildSignerLinks,
  type DocumentNote,
  type DocumentSigner,
  type DocumentSignerQuery,
  findPrintedBlockSignerId,
  loadDocumentSigning,
  nullIfRefused,
  offerSignerLinks,
} from '#services/documents'
import type {SignerDeps} from '#services/signatures'
import {type Ctx, parseQueryParams} from '#web'
import {listDecisionSteps, listRecordDecisions} from './decision.store.ts'
import {canRecordPaperSignature, listLatestApprovalSteps, loadApprovalKind} from './decision.ts'
import {findPreviousSigner, listExpectedSigners, notePrintedSigner, toDraftChoiceKind} from './request-signer.ts'

/** `matter` is the type of approval request, and `subjectId` is the ID of the record that is submitted. */
type RequestAddress = {matter: string; subjectId: string}

export type RequestDocument = DocumentSignerQuery & RequestAddress

/** Loads the last step of the document's open request and its signers, unless there is none or nobody may sign. */
async function loadPendingStep(deps: SignerDeps, db: Reader, {matter, subjectId}: RequestAddress, chosenId?: string) {
  const {subject} = await loadApprovalKind(deps.modules, matter)
  const requests = await listRecordDecisions(db, subject, subjectId)
  const request = requests.find((each) => each.state === 'open' && each.matter === matter)
  const step = request && listLatestApprovalSteps(await listDecisionSteps(db, request.id)).at(-1)
  if (!request || !step) return undefined
  const eligible = await listExpectedSigners(deps, db, step, chosenId)
  const [expected, ...others] = eligible
  return expected && {request, step, eligible, expected, others}
}

/** Finds whom the printout of a document's open request names. Returns undefined if no request is open. */
export const findPendingSigner = async (deps: SignerDeps, db: Reader, address: RequestAddress) =>
  (await loadPendingStep(deps, db, address))?.expected

/** Loads the signers of a draft. They have the IDs that they will have on its request, so that a choice carries over. */
async function loadDraftSigners(deps: SignerDeps, db: Reader, document: RequestDocument) {
  const {signers: listed} = await loadDocumentSigning(deps, db, document)
  const signers = listed.map((signer) => ({...signer, id: signer.personId ?? signer.id}))
  const step = {...document, office: document.offices?.[0] ?? 'governor'}
  const expected = (await findPreviousSigner(db, step, signers, document.subjectId)) ?? (signers[0] as DocumentSigner)
  return {signers, expected, address: {kind: toDraftChoiceKind(step), subjectId: document.subjectId}}
}

/**
 * Finds whom an unsigned document names. While its request is open, this is the signer of the request's printout.
 * Before that, it is whoever was last chosen for this type of document or last signed one, or else the usual signer.
 */
export const findExpectedSigner = async (deps: Deps, db: Reader, document: RequestDocument): Promise<DocumentSigner> =>
  (await findPendingSigner(deps, db, document)) ?? (await loadDraftSigners(deps, db, document)).expected

/** Finds whom the latest printout of an unsigned document named, or else the expected signer. */
export async function findPrintedOrExpectedSigner(deps: SignerDeps, db: Reader, document: RequestDocument) {
  const pending = await findPendingSigner(deps, db, document)
  if (pending) return pending
  const {signers, expected, address} = await loadDraftSigners(deps, db, document)
  const printedId = await findPrintedBlockSignerId(db, address)
  return signers.find(({id}) => id === printedId) ?? expected
}

async function mayPropose({state: {caller}}: Ctx, deps: Deps, {matter, subjectId}: RequestDocument): Promise<boolean> {
  const {requireAuthor, subject} = await loadApprovalKind(deps.modules, matter)
  return requireAuthor
    ? (await requireAuthor(deps, deps.db, caller, subjectId).catch(nullIfRefused)) !== null
    : canSome(caller.ability, 'propose' as never, subject as never)
}

/**
 * Lets the office choose the signer on an unsigned document's own print page. Stores the choice in `?signer=`, and
 * returns links for the other signers. Call it before the document is drawn. A mere reader changes nothing.
 */
export async function offerRequestSigners(ctx: Ctx, deps: Deps, document: RequestDocument): Promise<DocumentNote[]> {
  const pending = await loadPendingStep(deps, deps.db, document, parseQueryParams(ctx).signer)
  if (pending) {
    if (!canRecordPaperSignature(ctx.state.caller.ability, pending.request, pending.step)) return []
    await notePrintedSigner(ctx, deps, pending.step, pending.eligible)
    return buildSignerLinks(ctx, pending.others)
  }
  const {signers, expected, address} = await loadDraftSigners(deps, deps.db, document)
  if (!(await mayPropose(ctx, deps, document))) return []
  return offerSignerLinks(ctx, deps, address, {unitId: document.unitId, signers}, expected)
}
