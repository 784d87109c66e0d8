import {type Action, assertVersionUnchanged, can, type ExtraEventFields, type Tx} from '#core'
import {conflict, invalidField, notFound, Refusal} from '#lib'
import {engagements} from '../engagement/engagement.store.ts'
import type {CrossReferenceTable, EngagementTable, WorkingPaperTable} from '../engagement/tables.ts'
import {requireTeamMember} from '../team/team.ts'
import {
  deleteReference,
  deleteReferencesTo,
  insertReference,
  listCrossReferences,
  listReferenceableRecords,
} from './cross-reference.store.ts'
import type {WorkingPaperInput} from './working-paper.fields.ts'
import {
  listProcedureOptions,
  listReviewNotes,
  listWorkingPaperEvidence,
  listWorkingPaperSignOffs,
  rejectDuplicateReference,
  workingPapers,
} from './working-paper.store.ts'
import {
  acceptsAddenda,
  getWorkingPaperReadOnlyReason,
  parseAddenda,
  referenceSortKey,
  workingPaperAuthorIds,
} from './working-paper.ts'

/**
 * Locks an engagement and checks that its working papers can currently be edited.
 * @throws Refusal not-found, forbidden; conflict: the engagement's status does not allow editing
 */
export async function lockEngagementForWorkingPapers(
  tx: Tx,
  id: string,
  action: Action<'Engagement'>,
): Promise<EngagementTable> {
  const row = await engagements.lockForUpdate(tx, id, action, null)
  const why = getWorkingPaperReadOnlyReason(row)
  if (why) throw new Refusal('conflict', why)
  return row
}

type LockedWorkingPaper = {engagement: EngagementTable; paper: WorkingPaperTable}

/**
 * Locks a working paper. `version` is the version that the user saw, or null to skip the check for concurrent changes.
 */
export async function lockWorkingPaper(
  tx: Tx,
  engagement: EngagementTable,
  paperId: string,
  version: number | null,
): Promise<WorkingPaperTable> {
  const paper = await workingPapers.locked(tx, paperId, null, {engagementId: engagement.id})
  if (!can(tx.ability, 'read', 'WorkingPaper', paper)) throw notFound()
  if (version !== null) assertVersionUnchanged(paper, version)
  return paper
}

/**
 * Locks a working paper and its engagement for editing. The actor must be on the team, and the engagement's status must
 * allow editing.
 */
export async function lockWorkingPaperForEditing(
  tx: Tx,
  engagementId: string,
  paperId: string,
  version: number | null,
): Promise<LockedWorkingPaper> {
  const engagement = await lockEngagementForWorkingPapers(tx, engagementId, 'work')
  const paper = await lockWorkingPaper(tx, engagement, paperId, version)
  tx.require('work', 'WorkingPaper', paper)
  await requireTeamMember(tx, engagement)
  return {engagement, paper}
}

/**
 * Updates a working paper, returns it to draft and adds the actor to its authors. The caller must record the audit
 * trail event.
 */
export async function updateWorkingPaperAsDraft(
  tx: Tx,
  paper: WorkingPaperTable,
  changes: Partial<WorkingPaperTable> = {},
): Promise<ExtraEventFields> {
  const me = tx.actor.accountId
  const authorIds = [...new Set([...workingPaperAuthorIds(paper), ...(me === null ? [] : [me])])]
  const drafted = {state: 'draft', reviewerId: null, preparedOn: null, editedById: me} as const
  return rejectDuplicateReference(() =>
    workingPapers.update(tx, paper, {...changes, ...drafted, hands: JSON.stringify(authorIds)}),
  )
}

/**
 * Returns the subject of a working paper's procedure, for the audit trail event.
 * @throws Refusal invalid at `procedureId`
 */
async function procedureEventPayload(tx: Tx, engagementId: string, procedureId: string | null) {
  if (procedureId === null) return {procedure: null}
  const found = (await listProcedureOptions(tx.db, engagementId)).find(({id}) => id === procedureId)
  if (!found) throw invalidField('procedureId', 'form.choiceUnknown')
  return {procedure: found.subject}
}

/**
 * Creates a working paper.
 * @throws Refusal invalid at `reference` or `procedureId`
 */
export async function createWorkingPaper(
  tx: Tx,
  engagementId: string,
  {version: _version, ...input}: WorkingPaperInput,
): Promise<string> {
  const engagement = await lockEngagementForWorkingPapers(tx, engagementId, 'work')
  await requireTeamMember(tx, engagement)
  const after = await procedureEventPayload(tx, engagementId, input.procedureId)
  const {accountId} = tx.actor
  const row = {
    engagementId,
    unitId: engagement.unitId,
    ...input,
    referenceKey: referenceSortKey(input.reference),
    state: 'draft',
    preparerId: accountId,
    editedById: accountId,
    hands: JSON.stringify(accountId === null ? [] : [accountId]),
  } as const
  return rejectDuplicateReference(() => workingPapers.add(tx, 'work', row, 'opened', {after}))
}

/** @throws Refusal conflict: changed meanwhile; invalid at `reference` or `procedureId` */
export async function editWorkingPaper(
  tx: Tx,
  engagementId: string,
  paperId: string,
  {version, ...input}: WorkingPaperInput,
): Promise<void> {
  const {paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, version)
  const is = await procedureEventPayload(tx, engagementId, input.procedureId)
  const was = await procedureEventPayload(tx, engagementId, paper.procedureId)
  const payload = await updateWorkingPaperAsDraft(tx, paper, {
    ...input,
    referenceKey: referenceSortKey(input.reference),
  })
  const moved = input.procedureId !== paper.procedureId
  workingPapers.tell(
    tx,
    paper,
    'edited',
    moved ? {before: {...payload.before, ...was}, after: {...payload.after, ...is}} : payload,
  )
}

/**
 * Deletes a working paper that was created by mistake.
 * @throws Refusal conflict: the paper has ever been signed, or has evidence, review notes or tick sheets
 */
export const workingPaperWithdrawal = workingPapers.withdrawal({
  lockEntry: async (tx, engagementId, id) => (await lockWorkingPaperForEditing(tx, engagementId, id, null)).paper,
  version: 'none',
  async apply(tx, paper) {
    if ((await listWorkingPaperSignOffs(tx.db, paper.id)).length > 0) throw conflict('paper.problem.signedOnce')
    const belongings = [
      ...(await listWorkingPaperEvidence(tx.db, paper.id)),
      ...(await listReviewNotes(tx.db, paper.id)),
    ]
    if (belongings.length > 0) throw conflict('paper.problem.holdsSomething')
    if (paper.tickSheets) throw conflict('sampling.problem.hasSheet')
    await deleteReferencesTo(tx.db, paper.engagementId, paper.id)
    await workingPapers.remove(tx, paper)
    // This event links the deleted paper's history to the engagement, so that the history is found when the engagement
    // is destroyed.
    engagements.tell(tx, {id: paper.engagementId, unitId: paper.unitId}, 'paper-removed')
  },
})

/**
 * Adds a correction to a working paper after the report.
 * @throws Refusal not-found, forbidden; conflict: the report has not been submitted, or the paper has changed meanwhile
 */
export async function addAddendum(
  tx: Tx,
  engagementId: string,
  paperId: string,
  {text, reason, version}: {text: string; reason: string; version: number},
): Promise<void> {
  const engagement = await engagements.lockForUpdate(tx, engagementId, 'lead', null)
  if (!acceptsAddenda(engagement)) throw conflict('auditCorrection.problem.notReported')
  const paper = await lockWorkingPaper(tx, engagement, paperId, version)
  const addenda = JSON.stringify([...parseAddenda(paper), {text, reason, name: tx.actor.name, day: tx.today}])
  await workingPapers.change(tx, paper, {addenda}, 'addendum-added', {after: {addendum: text}, reason})
}

const crossReferenceEvent = (verb: string, {fromKind, fromId, unitId}: CrossReferenceTable) => ({
  type: `audit.working-paper.${verb}`,
  subject: fromKind === 'paper' ? 'WorkingPaper' : 'Finding',
  subjectId: fromId,
  unitId,
})

/**
 * Adds a cross-reference from a working paper or finding to a working paper, finding or piece of evidence of the same
 * engagement.
 * @throws Refusal invalid at `toId`: the target is unknown, is the source itself, or is already referenced
 */
export async function addCrossReference(tx: Tx, engagementId: string, fromId: string, toId: string): Promise<void> {
  const engagement = await lockEngagementForWorkingPapers(tx, engagementId, 'work')
  await requireTeamMember(tx, engagement)
  const ends = await listReferenceableRecords(tx.db, tx.ability, engagementId, [fromId, toId])
  const from = ends.find(({id, kind}) => id === fromId && kind !== 'evidence')
  const to = ends.find(({id}) => id === toId)
  if (!from || from.kind === 'evidence') throw notFound()
  if (!to || to.id === from.id || to.replaced) throw invalidField('toId', 'form.choiceUnknown')
  const there = await listCrossReferences(tx.db, engagementId, [fromId])
  if (there.some((row) => row.fromId === toId || row.toId === toId))
    throw invalidField('toId', 'paper.problem.referencedAlready')
  const row: CrossReferenceTable = {
    engagementId,
    unitId: engagement.unitId,
    fromKind: from.kind,
    fromId,
    toKind: to.kind,
    toId,
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  }
  await insertReference(tx.db, row)
  tx.record({...crossReferenceEvent('linked', row), after: {linkedTo: `${to.label} ${to.title}`}})
}

/** Removes the cross-reference between two records, in either direction. */
export async function removeCrossReference(
  tx: Tx,
  engagementId: string,
  oneId: string,
  otherId: string,
): Promise<void> {
  const engagement = await lockEngagementForWorkingPapers(tx, engagementId, 'work')
  await requireTeamMember(tx, engagement)
  const row = (await listCrossReferences(tx.db, engagementId, [oneId])).find(
    ({fromId, toId}) => fromId === otherId || toId === otherId,
  )
  if (!row) throw conflict('paper.problem.notReferenced')
  const [other] = await listReferenceableRecords(tx.db, tx.ability, engagementId, [otherId])
  await deleteReference(tx.db, row)
  tx.record({
    ...crossReferenceEvent('unlinked', row),
    before: {linkedTo: other ? `${other.label} ${other.title}` : otherId},
  })
}
