// When a request is approved, its document is archived. These functions store and read details of that document's
// signed paper copy, such as its number and the signer's handwritten changes.

import {type Ability, type Deps, type Module, type Reader, type Tx, translator} from '#core'
import {
  findSignedOriginal,
  listDocumentEditions,
  type RegistryNumberAndSignerChanges,
  saveRegistryNumberAndSignerChanges,
} from '#services/documents'
import {listFileViewsForUser} from '#services/files'
import {listPaperEntries, parseScanIds} from '#services/from-paper'
import {findReadableRecordIds} from '#services/history'
import type {ApprovalKind} from './approval-request.ts'
import {findVisibleDecision, listDecisionSteps, listRecordDecisions} from './decision.store.ts'
import {isSuccessfulDecisionState, loadApprovalKind, loadApprovalKinds} from './decision.ts'
import {isRecalledForSignerEdits} from './signer-changes.ts'
import type {DecisionTable} from './tables.ts'

/**
 * Saves the registry number and the signer's handwritten changes with the archived document of an approved request.
 * Does nothing if this type of request has no printed document.
 */
export async function registerApprovedOriginal(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  registration: RegistryNumberAndSignerChanges,
) {
  const {id, matter, subjectId, unitId} = decision
  const {printed: template} = await loadApprovalKind(deps.modules, matter)
  const record = {subject: 'Decision', subjectId: id, unitId}
  if (template) await saveRegistryNumberAndSignerChanges(tx, deps, {template, subjectId, record}, registration)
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
