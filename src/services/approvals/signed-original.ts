// When a request is approved, its document is archived. These functions store and read details of that document's
// signed paper copy, such as its number and the signer's handwritten changes.

import {
  type Ability,
  type Caller,
  type Deps,
  type Module,
  type Reader,
  type Translate,
  type Tx,
  translator,
} from '#core'
import {
  type DocumentNote,
  type DocumentTemplate,
  emptyLayoutModel,
  extractRegistryNumbers,
  findLastEdition,
  findSignedOriginal,
  hasBlankNumber,
  listDocumentEditions,
  loadEditionSignature,
  nullIfRefused,
  parseDocumentHtml,
  saveSignedOriginal,
} from '#services/documents'
import {listFileViewsForUser} from '#services/files'
import {findReadableRecordIds} from '#services/history'
import {parseScanIds, signatureById} from '#services/signatures'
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

/** Whether the user can enter a registry number while recording the signature of a document that is not yet archived. */
export async function canEnterRegistryNumber(
  deps: Deps,
  db: Reader,
  caller: Caller,
  template: DocumentTemplate,
  subjectId: string,
) {
  if (template.hasReplaceableNumber) return true
  const drawn = await template.draw(deps, db, subjectId)
  if (!drawn) return false
  const main = parseDocumentHtml(deps.render(template.view, {...drawn.model, ...emptyLayoutModel}, 'th'))
  if (!template.recordNumber) return hasBlankNumber(main)
  // Only an author may change a record that has its own number.
  const author = await template.requireAuthor?.(deps, db, caller, subjectId).catch(nullIfRefused)
  return Boolean(author) && extractRegistryNumbers(main).length === 0
}

/** Null removes a stored value, and omitting `signerChanges` keeps the stored changes. */
export type RegistryNumberAndSignerChanges = {letter: string | null; signerChanges?: string | null}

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
  const row = await findLastEdition(tx.db, template.name, subjectId)
  const before = row && (await findSignedOriginal(tx.db, row.id))
  const number =
    row && !template.recordNumber && hasBlankNumber(parseDocumentHtml(row.sheet)) ? registration.letter : null
  const {signerChanges = before?.signerChanges ?? null} = registration
  const isRenumbered = number !== (before?.letter ?? null)
  if (row && (isRenumbered || signerChanges !== (before?.signerChanges ?? null))) {
    const numbered = isRenumbered ? {letter: number, signedOn: (number && before?.signedOn) || null} : undefined
    const record = {subject: 'Decision', subjectId: id, unitId}
    await saveSignedOriginal(tx, deps, await loadEditionSignature(tx, row, unitId), record, {
      numbered,
      columns: {signerChanges},
    })
  }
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

/** Lists the scans of a request's last signature. Those of a record that was entered from paper belong to that record. */
async function listApprovalScanUrls(deps: Deps, ability: Ability, decision: DecisionTable | undefined) {
  if (!decision || !isSuccessfulDecisionState(decision.state)) return []
  const last = (await listDecisionSteps(deps.db, decision.id)).findLast(({state}) => state === 'done')
  const signature = await signatureById(deps.db, last?.signatureId ?? '')
  const scanIds = parseScanIds(signature)
  if (!signature || scanIds.length === 0) return []
  const owners = [
    ...((await findVisibleDecision(deps.db, ability, decision.id))?.readable
      ? [{subject: 'Decision', id: decision.id}]
      : []),
    ...(signature.source === 'entry' && (await findReadableRecordIds(deps, ability, [signature])).size > 0
      ? [{subject: signature.subject, id: signature.subjectId}]
      : []),
  ]
  const files = await Array.fromAsync(owners, (owner) => listFileViewsForUser(deps, ability, owner, translator('th')))
  return files.flat().flatMap(({id, href}) => (href && scanIds.includes(id) ? href : []))
}
