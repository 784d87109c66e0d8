// When a request is approved, its document is archived. These functions store and read details of that document's
// signed paper copy, such as its number and the signer's handwritten changes.

import {type Ability, type Deps, type Module, type Reader, type Translate, type Tx, translator} from '#core'
import {
  type DocumentNote,
  findSignedOriginal,
  listDocumentEditions,
  type RegistryNumberAndSignerChanges,
  saveRegistryNumberAndSignerChanges,
} from '#services/documents'
import {listFileViewsForUser} from '#services/files'
import {listPaperEntries, parseScanIds} from '#services/from-paper'
import {findReadableRecordIds} from '#services/history'
import type {ApprovalKind} from './approval-request.ts'
import {decisionById, findVisibleDecision, listDecisionSteps, listRecordDecisions} from './decision.store.ts'
import {isSuccessfulDecisionState, loadApprovalKind, loadApprovalKinds} from './decision.ts'
import {isRecalledForSignerEdits} from './signer-changes.ts'
import type {DecisionTable} from './tables.ts'

/** Lists the documents that an open request's last signature approves. */
export async function listDocumentsToSign({modules}: Deps, db: Reader, {matter, subjectId}: DecisionTable) {
  const kind = (await loadApprovalKinds(modules)).get(matter)
  return kind?.printed ? [{template: kind.printed, subjectId}] : ((await kind?.archivedLater?.(db, subjectId)) ?? [])
}

/**
 * Saves the registry number and the signer's handwritten changes with the archived document of an approved request.
 * A record that has its own number receives it. Does nothing if this type of request has no printed document.
 */
export async function registerApprovedOriginal(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  registration: RegistryNumberAndSignerChanges,
) {
  const {id, matter, subjectId, unitId} = decision
  const {printed: template} = await loadApprovalKind(deps.modules, matter)
  if (!template) return
  const record = {subject: 'Decision', subjectId: id, unitId}
  await saveRegistryNumberAndSignerChanges(tx, deps, {template, subjectId, record}, registration)
  // The number comes last, because it archives a further edition, which inherits the signer's changes. A record with a
  // replaceable number has already received it with the approval.
  const {letter} = registration
  if (letter && !template.hasReplaceableNumber)
    await template.recordNumber?.(tx, deps, subjectId, {letter, signedOn: decision.closedOn ?? tx.today})
}

/**
 * Whether the signer made handwritten changes to this request's document. Changes to a later version of the document,
 * approved through a later request, do not count.
 */
export async function isChangedBySigner(db: Reader, kind: ApprovalKind | undefined, decision: DecisionTable) {
  const {id, state, matter, subject, subjectId} = decision
  if (!isSuccessfulDecisionState(state)) return isRecalledForSignerEdits(decision)
  if (!kind?.printed) return (await kind?.isChangedBySigner?.(db, subjectId)) ?? false
  const next = (await listRecordDecisions(db, subject, subjectId)).findLast(
    (each) => each.matter === matter && each.id > id,
  )
  const edition = (await listDocumentEditions(db, kind.printed.name, subjectId)).findLast(
    (each) => !next || each.id < next.id,
  )
  return Boolean(edition && (await findSignedOriginal(db, edition.id))?.signerChanges)
}

/**
 * Lists the URLs of the signed scans for an archived version of a document. The scans belong to the last approval
 * request before that version was archived. If the version was archived retrospectively, they belong to the last
 * approved request.
 */
export const listSignedScanUrls: NonNullable<Module['signedScans']> = async (deps, ability, edition) => {
  const [matter, kind] =
    [...(await loadApprovalKinds(deps.modules))].find(([, each]) => each.printed?.name === edition.kind) ?? []
  if (!kind) return []
  const decision = (await listRecordDecisions(deps.db, kind.subject, edition.subjectId)).find(
    (each) =>
      each.matter === matter && each.id < edition.id && (!edition.afterwards || isSuccessfulDecisionState(each.state)),
  )
  return listApprovalScanUrls(deps, ability, decision)
}

/** Links to the scans of the request that approved a document, for a request type without a `printed` template. */
export async function buildApprovalScanNotes(
  deps: Deps,
  ability: Ability,
  decisionId: string | null,
  t: Translate,
): Promise<DocumentNote[]> {
  const urls = decisionId ? await listApprovalScanUrls(deps, ability, await decisionById(deps.db, decisionId)) : []
  return urls.map((href) => ({text: t('original.note.scan'), href}))
}

async function listApprovalScanUrls(deps: Deps, ability: Ability, decision: DecisionTable | undefined) {
  if (!decision || !isSuccessfulDecisionState(decision.state)) return []
  const last = (await listDecisionSteps(deps.db, decision.id)).findLast(({state}) => state === 'done')
  const mayRead = (await findVisibleDecision(deps.db, ability, decision.id))?.readable
  const own = mayRead
    ? await listFileViewsForUser(deps, ability, {subject: 'Decision', id: decision.id}, translator('th'))
    : []
  const scans = [
    // Scans uploaded before the final signature was recorded do not show that signature.
    ...own.filter(({at}) => at >= (last?.recordedAt ?? '')),
    ...(last?.onPaper ? await scansOnRecord(deps, ability, decision, last.signedByName) : []),
  ]
  return scans.flatMap(({href}) => href || [])
}

/**
 * Lists the scans of a document that was approved on paper before it was entered in Mukda. Such scans are attached to
 * the approved record itself, not to its approval request.
 */
async function scansOnRecord(deps: Deps, ability: Ability, decision: DecisionTable, signer: string | null) {
  const record = {subject: decision.subject, id: decision.subjectId}
  const entries = await listPaperEntries(deps.db, record)
  const entry = entries.findLast((each) => each.doneOn === decision.closedOn && each.signer === signer)
  if (!entry || (await findReadableRecordIds(deps, ability, [entry])).size === 0) return []
  return (await listFileViewsForUser(deps, ability, record, translator('th'))).filter(({id}) =>
    parseScanIds(entry).includes(id),
  )
}
