// Reads and saves the registry number of an approval request's memorandum. The number is stored only once: with the
// signature of the memorandum's archived copy if there is one, and otherwise with a signature of the request itself.
import type {Deps, Reader, Tx} from '#core'
import {forbidden, orNotFound} from '#lib'
import {
  findSignedOriginal,
  isUnnumberedMemorandum,
  listDocumentEditions,
  listDuplicateRegistryNumberQuestions,
  loadDocumentEdition,
  loadEditionSignature,
  parseDocumentHtml,
  saveSignedOriginal,
  unarchivedDocumentType,
} from '#services/documents'
import {
  buildSignature,
  deleteSignature,
  type SignatureEditor,
  type SignatureHandler,
  signedPaperFieldOptions,
} from '#services/signatures'
import {field} from '#web'
import {findVisibleDecision, listRecordDecisions, lockVisibleDecision, type VisibleDecision} from './decision.store.ts'
import {decisionPath, isSuccessfulDecisionState, loadApprovalKinds, memorandumSignedAct} from './decision.ts'
import {maskRequestReason} from './remarks.ts'
import type {DecisionTable} from './tables.ts'

/** Finds the archived edition that is the request's memorandum and has a blank for its number. */
async function findArchivedMemorandum(
  {modules}: Deps,
  db: Reader,
  {id, matter, subject, subjectId, state}: DecisionTable,
) {
  const printed = (await loadApprovalKinds(modules)).get(matter)?.printed
  if (!printed || printed.recordNumber || !isSuccessfulDecisionState(state)) return undefined
  const next = (await listRecordDecisions(db, subject, subjectId)).findLast(
    (each) => each.matter === matter && each.id > id,
  )
  const last = (await listDocumentEditions(db, printed.name, subjectId)).findLast((each) => !next || each.id < next.id)
  const row = last && (await loadDocumentEdition(db, printed.name, subjectId, last.edition))
  return row && isUnnumberedMemorandum(parseDocumentHtml(row.sheet)) ? row : undefined
}

/** `edition` is the archived memorandum, if the number belongs to it. */
export async function readMemorandumNumber(deps: Deps, db: Reader, decision: DecisionTable) {
  const edition = await findArchivedMemorandum(deps, db, decision)
  const original = await findSignedOriginal(db, edition?.id ?? decision.id)
  return {edition, original, datedOn: original?.signedOn ?? decision.proposedOn, letter: original?.letter ?? null}
}

const toTarget = ({id, unitId}: DecisionTable) => ({
  act: memorandumSignedAct,
  subject: 'Decision',
  subjectId: id,
  partId: null,
  unitId,
})

/** Saves or removes the number. On the request it bears the request's date, because a number is unique within its year. */
async function saveNumber(tx: Tx, deps: Deps, decision: DecisionTable, letter: string | null, reason: string | null) {
  const {id, unitId, proposedOn} = decision
  const {edition, original} = await readMemorandumNumber(deps, tx.db, decision)
  const signature = edition
    ? await loadEditionSignature(tx, edition, unitId)
    : (original?.signature ?? buildSignature(tx, {...toTarget(decision), source: 'original' as const, doneOn: null}))
  const numbered = {letter, signedOn: letter && (edition ? (original?.signedOn ?? null) : proposedOn)}
  await saveSignedOriginal(tx, deps, signature, {subject: 'Decision', subjectId: id, unitId}, {numbered, reason})
}

/** Loads the editor of a memorandum's number, for the office that submitted the request. @throws Refusal forbidden */
export async function loadMemorandumEditor(deps: Deps, decision: VisibleDecision): Promise<SignatureEditor> {
  if (!decision.isOwn) throw forbidden()
  const {edition, original, letter, datedOn} = await readMemorandumNumber(deps, deps.db, decision)
  const own = edition ?? {kind: unarchivedDocumentType, subjectId: decision.id}
  return {
    signature: letter ? original?.signature : undefined,
    target: toTarget(decision),
    version: original?.signature.version ?? 0,
    href: decisionPath(decision.id),
    describe: async (t) => ({name: decision.title, about: t('decision.number.about', {day: datedOn})}),
    values: {paperNumber: letter},
    fields: letter ? {} : {paperNumber: field.text(120, {...signedPaperFieldOptions.number, optional: false})},
    questions: ({paperNumber}) => listDuplicateRegistryNumberQuestions(deps.db, paperNumber, decision.proposedOn, own),
    async save(tx, _, {paperNumber, reason}) {
      const locked = await lockVisibleDecision(tx, decision.id)
      await saveNumber(tx, deps, locked, paperNumber, reason && (await maskRequestReason(tx, deps, locked, reason)))
    },
  }
}

export const memorandumSignatureHandler: SignatureHandler = {
  label: 'decision.number.title',
  subject: 'Decision',
  loadEditor: async (deps, {ability}, {subjectId}) =>
    loadMemorandumEditor(deps, orNotFound(await findVisibleDecision(deps.db, ability, subjectId))),
}

/** Makes the date of a memorandum's number follow the corrected date of its pending request. */
export async function redateMemorandumNumber(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  reason: string,
): Promise<void> {
  const original = await findSignedOriginal(tx.db, decision.id)
  if (original?.letter && original.signedOn !== decision.proposedOn)
    await saveNumber(tx, deps, decision, original.letter, reason)
}

/** Moves a number that was entered while the request was open to the memorandum, once that is archived. */
export async function assignNumberToArchivedMemorandum(tx: Tx, deps: Deps, decision: DecisionTable): Promise<void> {
  const original = await findSignedOriginal(tx.db, decision.id)
  if (!original?.letter || !(await findArchivedMemorandum(deps, tx.db, decision))) return
  await deleteSignature(tx.db, original.signature.id)
  await saveNumber(tx, deps, decision, original.letter, null)
}
