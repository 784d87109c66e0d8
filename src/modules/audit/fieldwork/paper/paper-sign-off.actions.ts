// Signing and reviewing a working paper, and the reviewers' notes on it.
import {assertVersionUnchanged, type Tx} from '#core'
import {conflict, forbidden, invalidField, Refusal} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {field, type Input} from '#web'
import {isSheetConclusionOutdated, parseTickSheets} from '../../analytics/sampling/tick-sheet.ts'
import type {SignOffTable, WorkingPaperTable} from '../engagement/tables.ts'
import {findAvailableReviewMethod, isReviewer} from '../programme/review-method.ts'
import {runActionsCollectingErrors} from '../stage/compose.ts'
import {buildSignOnSaveCheckbox} from '../stage/sign-checkbox.ts'
import {assertAuditorIndependent} from '../team/unimpaired.ts'
import {addEvidence} from './evidence.actions.ts'
import {loadWorkingPaperReviewParams} from './paper-review.ts'
import {insertSignOff, reviewNotes} from './sign-off.store.ts'
import {lockEngagementForWorkingPapers, lockWorkingPaper, lockWorkingPaperForEditing} from './working-paper.actions.ts'
import {
  listReviewNotes,
  listWorkingPaperEvidence,
  listWorkingPaperSignOffs,
  workingPapers,
} from './working-paper.store.ts'
import {
  canClearReviewNote,
  missingWorkingPaperParts,
  serialiseWorkingPaperForSigning,
  workingPaperAuthorIds,
  workingPaperSelfReviewChecklist,
} from './working-paper.ts'

type Signing = Pick<SignOffTable, 'role' | 'way'> & Partial<Pick<SignOffTable, 'checklist' | 'note'>>

async function saveSignature(tx: Tx, paper: WorkingPaperTable, signing: Signing): Promise<void> {
  const {id, engagementId, unitId, version} = paper
  await insertSignOff(tx, {
    checklist: null,
    note: null,
    ...signing,
    engagementId,
    unitId,
    subject: 'paper',
    subjectId: id,
    signedVersion: version,
    content: serialiseWorkingPaperForSigning(paper, await listWorkingPaperEvidence(tx.db, id)),
  })
}

/**
 * Signs the working paper as its preparer.
 * @throws Refusal forbidden: the actor wrote none of the paper, or may not audit the agency; conflict: the paper has
 * changed meanwhile, is already signed, or is incomplete
 */
export async function signWorkingPaper(
  tx: Tx,
  engagementId: string,
  paperId: string,
  {version}: {version: number},
): Promise<void> {
  const {engagement, paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, version)
  await assertAuditorIndependent(tx, engagement)
  if (!workingPaperAuthorIds(paper).includes(tx.actor.accountId ?? '')) throw forbidden('paper.problem.notPreparer')
  if (paper.state !== 'draft') throw conflict('paper.problem.signedAlready')
  const evidence = await listWorkingPaperEvidence(tx.db, paper.id)
  if (missingWorkingPaperParts(paper, evidence.length > 0).length > 0) throw conflict('paper.problem.incomplete')
  if (parseTickSheets(paper).some(isSheetConclusionOutdated)) throw conflict('sampling.problem.outdated')
  await saveSignature(tx, paper, {role: 'preparer', way: 'own'})
  const prepared = {state: 'prepared', preparerId: tx.actor.accountId, preparedOn: tx.today} as const
  const after = {reference: paper.reference, signedVersion: paper.version}
  await workingPapers.change(tx, paper, prepared, 'signed', {after})
}

type Review = {version: number; note: string | null; checklist: readonly string[]}

/**
 * Signs the working paper as its reviewer, by the review method available to the actor: colleague, peer or self-check.
 * @throws Refusal forbidden: no method is available, or the actor may not audit the agency; invalid at `checklist`: a
 * self-check requires every item; conflict: the paper has changed meanwhile, is unsigned, is already reviewed, or has
 * open notes
 */
export async function reviewWorkingPaper(
  tx: Tx,
  engagementId: string,
  paperId: string,
  {version, note, checklist}: Review,
): Promise<void> {
  const engagement = await lockEngagementForWorkingPapers(tx, engagementId, 'review')
  const paper = await lockWorkingPaper(tx, engagement, paperId, version)
  await assertAuditorIndependent(tx, engagement)
  if (paper.state === 'draft') throw conflict('paper.problem.notSigned')
  if (paper.state === 'reviewed') throw conflict('paper.problem.reviewedAlready')
  const method = findAvailableReviewMethod(
    await loadWorkingPaperReviewParams(tx.db, engagement, paper, tx.today),
    tx.actor.accountId,
  )
  if (method === null) throw forbidden('paper.problem.noWay')
  // In a self-check ('second-look'), an auditor reviews their own working paper. Authors never have the 'review'
  // permission on their own paper, so the 'work' permission is required instead.
  tx.require(method === 'second-look' ? 'work' : 'review', 'WorkingPaper', paper)
  if (method === 'second-look' && workingPaperSelfReviewChecklist.some((key) => !checklist.includes(key)))
    throw invalidField('checklist', 'paper.problem.checklist')
  const open = (await listReviewNotes(tx.db, paperId)).filter(({clearedAt}) => clearedAt === null).length
  if (open > 0) throw new Refusal('conflict', {key: 'paper.problem.notesOpen', values: {count: open}})
  await assertSignatureCurrent(tx, paper)
  await saveSignature(tx, paper, {
    role: 'reviewer',
    way: method,
    note,
    checklist: method === 'second-look' ? JSON.stringify(checklist) : null,
  })
  const after = {reference: paper.reference, signedVersion: paper.version, reviewWay: method}
  await workingPapers.change(tx, paper, {state: 'reviewed', reviewerId: tx.actor.accountId}, 'reviewed', {after})
}

/** Throws a conflict unless the preparer's signature covers the working paper's current content. */
async function assertSignatureCurrent(tx: Tx, paper: WorkingPaperTable): Promise<void> {
  const content = serialiseWorkingPaperForSigning(paper, await listWorkingPaperEvidence(tx.db, paper.id))
  const signed = (await listWorkingPaperSignOffs(tx.db, paper.id)).findLast(({role}) => role === 'preparer')
  if (signed?.content !== content) throw conflict('paper.problem.notSigned')
}

/**
 * The fields of the working paper form that are processed after its text is saved: evidence to attach, and whether to
 * sign.
 */
export const attachAndSignFields = {
  files: field.files({label: 'stage.field.evidence', accept: buildAcceptAttribute()}),
  sign: buildSignOnSaveCheckbox('paper'),
}

export async function attachEvidenceAndSign(
  tx: Tx,
  engagementId: string,
  id: string,
  {files, sign}: Input<typeof attachAndSignFields>,
) {
  // Of several chosen files with the same content, only the first is attached.
  const distinct = files.filter(({content}, at) => files.findIndex((it) => it.content.sha256 === content.sha256) === at)
  await runActionsCollectingErrors(async (attempt) => {
    for (const file of distinct)
      await attempt(
        () => addEvidence(tx, engagementId, id, file),
        () => 'files',
      )
  })
  if (!sign) return
  await signWorkingPaper(tx, engagementId, id, await workingPapers.locked(tx, id, null))
}

/**
 * Locks a working paper for review. The returned `reviewer` is true if the actor may review the paper and had no part
 * in preparing it.
 */
async function lockPaperForReview(tx: Tx, engagementId: string, paperId: string) {
  const engagement = await lockEngagementForWorkingPapers(tx, engagementId, 'review')
  const paper = await lockWorkingPaper(tx, engagement, paperId, null)
  tx.require('review', 'WorkingPaper', paper)
  const params = await loadWorkingPaperReviewParams(tx.db, engagement, paper, tx.today)
  return {paper, reviewer: isReviewer(params, tx.actor.accountId)}
}

/**
 * Adds a review note to a working paper.
 * @throws Refusal forbidden: the actor helped to prepare the paper; conflict: the paper is already reviewed
 */
export async function addReviewNote(tx: Tx, engagementId: string, paperId: string, {note}: {note: string}) {
  const {paper, reviewer} = await lockPaperForReview(tx, engagementId, paperId)
  if (!reviewer) throw forbidden('paper.problem.noWay')
  if (paper.state === 'reviewed') throw conflict('paper.problem.reviewedAlready')
  const {accountId, name} = tx.actor
  const noted = {notedBy: accountId, notedByName: name, notedAt: tx.now}
  await reviewNotes.add(tx, {engagementId, unitId: paper.unitId, paperId, note, ...noted}, 'noted')
}

async function lockOpenNote(tx: Tx, paper: WorkingPaperTable, noteId: string, version: number) {
  const row = await reviewNotes.locked(tx, noteId, null, {paperId: paper.id})
  if (row.clearedAt !== null) throw conflict('paper.problem.clearedAlready')
  assertVersionUnchanged(row, version)
  return row
}

/**
 * Saves the answer to a reviewer's note on a working paper. The answer can be changed until the note is marked as
 * resolved.
 */
export async function answerReviewNote(
  tx: Tx,
  engagementId: string,
  paperId: string,
  noteId: string,
  {answer, version}: {answer: string; version: number},
): Promise<void> {
  const {paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, null)
  const row = await lockOpenNote(tx, paper, noteId, version)
  if (row.notedBy === tx.actor.accountId) throw forbidden('paper.problem.ownNote')
  await reviewNotes.change(tx, row, {answer, answeredByName: tx.actor.name, answeredAt: tx.now}, 'answered')
}

/**
 * Marks a review note as resolved. The note's author or another reviewer may do this, but not the people who prepared
 * the working paper.
 */
export async function clearReviewNote(
  tx: Tx,
  engagementId: string,
  paperId: string,
  noteId: string,
  {version}: {version: number},
): Promise<void> {
  const {paper, reviewer} = await lockPaperForReview(tx, engagementId, paperId)
  const row = await lockOpenNote(tx, paper, noteId, version)
  if (!canClearReviewNote(row, reviewer, tx.actor.accountId)) throw forbidden('paper.problem.noWay')
  if (row.answer === null) throw conflict('paper.problem.notAnswered')
  const cleared = {clearedByName: tx.actor.name, clearedAt: tx.now}
  await reviewNotes.change(tx, row, cleared, 'cleared', {after: {answer: row.answer}})
}

/**
 * Withdraws a review note.
 * @throws Refusal forbidden: someone else wrote the note; conflict: the note is cleared, so a review may rely on it
 */
export async function withdrawReviewNote(
  tx: Tx,
  engagementId: string,
  paperId: string,
  noteId: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const {paper} = await lockPaperForReview(tx, engagementId, paperId)
  const row = await lockOpenNote(tx, paper, noteId, version)
  if (row.notedBy !== tx.actor.accountId) throw forbidden()
  await reviewNotes.remove(tx, row, 'note-withdrawn', {reason})
}
