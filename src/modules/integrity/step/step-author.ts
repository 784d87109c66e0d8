// Determines who may reword a docket step's document, until when, and what the new wording must not reveal.
import {type Actor, type Deps, type Reader, recordReadAccess, type Tx} from '#core'
import {conflict, forbidden, orNotFound, readJson} from '#lib'
import {findOpenDecision, listDecisionSteps, withdrawRequest} from '#services/approvals'
import {
  type DocumentAuthorAccess,
  type DocumentAuthorGuard,
  type EditableDocument,
  editDocumentWordingPath,
} from '#services/documents'
import {nameWithoutAnyTitle} from '#thai'
import {findReadableDocket} from '../docket/access.store.ts'
import {docketStepById, docketSteps, loadDossier} from '../docket/docket.store.ts'
import {buildDocketRecordReference, docketPath, docketStepPath, docketStepSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {refreshDocketAccess} from '../docket/guard.ts'
import {lockDocketForAction} from '../docket/lock.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {findUnknownPerson, listMentionedPeople, validateWitnessAnonymity} from '../inquiry/anonymity.ts'
import {listAllAppointedMembers} from '../inquiry/member-sync.ts'
import {filterStepsByKind} from '../inquiry/members.ts'
import {findDocketStepKind} from '../kinds.ts'
import {createSecretComplainantGuard} from './disclosure.ts'
import {docketStepDocumentTemplate} from './paper.ts'
import {submitStep} from './step.actions.ts'
import {buildOrderCoveringMemo, coveringMemoWordingKey, parseStoredStepDocument} from './step-wording.ts'
import {buildStepContext} from './step-write.ts'

const hasSignature = async (db: Reader, decisionId: string): Promise<boolean> =>
  (await listDecisionSteps(db, decisionId)).some(({signedOn}) => signedOn !== null)

async function getWordingStage(
  db: Reader,
  actor: Actor,
  dossier: Dossier,
  row: DocketStepTable,
): Promise<DocumentAuthorAccess['stage']> {
  if (!parseStoredStepDocument(row)?.wording || dossier.docket.state === 'withdrawn') return 'frozen'
  if (row.state === 'proposed') {
    const request = await findOpenDecision(db, docketStepSubject, row.id)
    // Only the submitter may edit a pending step's wording. An edit resubmits the step, which makes the editor its
    // submitter. A colleague's edit would thus let the original submitter sign the step or record its signature, which
    // submitters must not do.
    return request && request.proposedBy === actor.accountId && !(await hasSignature(db, request.id))
      ? 'draft'
      : 'frozen'
  }
  // A committee's report can no longer be reworded once a later step has been taken.
  const latest = dossier.steps.findLast(({kind}) => !findDocketStepKind(kind)?.aside)
  const isReliedOn = findDocketStepKind(row.kind)?.by === 'inquire' && latest?.id !== row.id
  return row.state === 'done' && row.decisionId === null && !isReliedOn ? 'unsigned' : 'frozen'
}

/**
 * Returns the links for rewording a pending step's document and its covering memorandum, or null if the user may not
 * reword them.
 */
export async function buildStepDocumentEditLinks(db: Reader, actor: Actor, dossier: Dossier, row: DocketStepTable) {
  if (row.state !== 'proposed' || (await getWordingStage(db, actor, dossier, row)) !== 'draft') return null
  const memo =
    parseStoredStepDocument(row)?.form === 'order' ? editDocumentWordingPath(coveringMemoWordingKey, row.id) : null
  return {paper: editDocumentWordingPath(docketStepDocumentTemplate.name, row.id), memo}
}

/**
 * Withdraws a step's approval request and submits a new one after its wording was edited. A signature on a printout of
 * the old request then cannot approve the new text.
 */
async function resubmit(tx: Tx, deps: Deps, {id, docketId, decisionId}: DocketStepTable): Promise<void> {
  // Lock the approval request first and the docket second. Signing takes the locks in the same order, which prevents a
  // deadlock.
  await withdrawRequest(tx, docketStepSubject, id)
  await lockDocketForAction(tx, docketId, 'edit')
  const row = await docketSteps.locked(tx, id, null)
  const isWaiting = row.state === 'proposed' && row.decisionId === decisionId
  if (!isWaiting || (await hasSignature(tx.db, decisionId ?? ''))) throw conflict('wording.problem.frozen')
  const at = buildStepContext(tx, deps, await refreshDocketAccess(tx, docketId), row.accusedId)
  await submitStep(tx, deps, orNotFound(findDocketStepKind(row.kind)), id, at)
}

/**
 * The minimum length at which a phrase from a complaint or statement is treated as confidential. Shorter phrases are
 * likely to be ordinary language.
 */
const minPhraseLength = 16

/**
 * Lists a case's confidential names and phrases, which must not appear in wording that is saved for reuse in other
 * cases. The complainant's encrypted name is not included, because an officer could then try names until one was
 * rejected.
 */
function privateValues(dossier: Dossier, text: string): string[] {
  const {docket, accused, duties, proposed} = dossier
  const allSteps = [...dossier.steps, ...proposed]
  const witnesses = filterStepsByKind(dossier, 'statement').flatMap(({details}) => details.witness ?? [])
  const aggrieved = filterStepsByKind(dossier, 'grievance-filed').flatMap(({details}) => details.aggrieved ?? [])
  const people = [...accused, ...duties, ...witnesses, ...aggrieved, ...listAllAppointedMembers({steps: allSteps})]
  const passages = [docket.what, docket.whenWhere, docket.evidence, ...allSteps.map(({words}) => words)]
  return [
    ...listMentionedPeople(dossier, text),
    ...people.flatMap(({name}) => nameWithoutAnyTitle(name).split(' ')),
    ...accused.flatMap(({post, agency}) => [post, agency]),
    ...[docket.reference, docket.title, docket.against, docket.letter],
    ...allSteps.map(({letter}) => letter),
    ...passages.flatMap((passage) => passage?.split(/\s/) ?? []).filter(({length}) => length >= minPhraseLength),
  ].filter((value) => value !== null)
}

/**
 * Checks that the user may edit the wording of the document that a docket step produces. This takes the same permission
 * as recording the step.
 */
export const requireStepAuthor: DocumentAuthorGuard = async (deps, db, caller, id) => {
  const row = orNotFound(await docketStepById(db, id))
  const {docket, allowed} = orNotFound(await findReadableDocket(db, caller.ability, row.docketId))
  const kind = findDocketStepKind(row.kind)
  if (!allowed[kind?.by ?? 'edit']) throw forbidden()
  const dossier = await loadDossier(db, docket)
  const form = parseStoredStepDocument(row)?.form
  const leavesDocket = kind?.handed === true || form === 'order' || form === 'letter' || row.kind === 'sent-on'
  const validateComplainant = await createSecretComplainantGuard({...dossier, deps, db}, caller)
  const {otherNames} = readJson<{otherNames?: unknown}>(row.typed ?? '{}')
  const findComplainant = (wording: string, unconfirmed: string[]) =>
    validateComplainant({texts: {wording}, unconfirmed, otherNames})
  const isProposed = row.state === 'proposed'
  const seen = {unitId: docket.unitId, after: {step: row.kind}}
  return {
    record: buildDocketRecordReference(docket),
    href: isProposed ? docketPath(docket.id) : `${docketStepPath(docket.id, id)}/paper`,
    stage: await getWordingStage(db, caller.actor, dossier, row),
    checkText(wording) {
      if (!leavesDocket) return []
      const witnesses = validateWitnessAnonymity(dossier, {wording}, true)
      return (witnesses.length > 0 ? witnesses : findComplainant(wording, [])).map(({message}) => message)
    },
    listWordingQuestions(wording) {
      if (!leavesDocket) return []
      const name = findUnknownPerson(dossier, wording)
      return [
        ...(name ? [{key: 'inquiry.question.namesSomebody', values: {name}}] : []),
        ...findComplainant(wording, ['wording']).map(() => ({key: 'inquiry.question.mayNameComplainant'})),
      ]
    },
    ...(isProposed && {afterRewording: (tx: Tx) => resubmit(tx, deps, row)}),
    secretCase: {
      privateValues: (text) => privateValues(dossier, text),
      recordView: () => recordReadAccess(deps, caller, async (tx) => docketSteps.tell(tx, row, 'viewed', seen)),
    },
  }
}

export const editableCoveringMemo: EditableDocument = {
  name: coveringMemoWordingKey,
  // The accused never receives the covering memorandum, so it may name anybody.
  requireAuthor: async (...args) => ({
    ...(await requireStepAuthor(...args)),
    checkText: () => [],
    listWordingQuestions: () => [],
  }),
  async draft(_, db, id) {
    const row = await docketStepById(db, id)
    const order = row && parseStoredStepDocument(row)
    if (!row || order?.form !== 'order' || !order.wording) return null
    const {wording} = buildOrderCoveringMemo(row.kind, order.wording.unitId, order)
    return {title: order.title, wording, names: [], takesUrgency: true}
  },
}
