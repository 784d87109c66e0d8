import {assertUnchanged, type Tx} from '#core'
import {conflict, forbidden} from '#lib'
import type {WorkingPaperTable} from '../engagement/tables.ts'
import {isReviewer} from '../programme/review-method.ts'
import {requestedPaperReview} from './paper-review.ts'
import {notes} from './review-note.store.ts'
import {mayClear} from './review-note.ts'
import {lockPaper, lockPaperForWriting, writtenEngagement} from './working-paper.actions.ts'

/** The paper, for a reviewer, and whether he had no part in preparing it. */
async function paperToReview(tx: Tx, engagementId: string, paperId: string) {
  const engagement = await writtenEngagement(tx, engagementId, 'review')
  const paper = await lockPaper(tx, engagement, paperId, null)
  tx.require('review', 'WorkingPaper', paper)
  const params = await requestedPaperReview(tx.db, engagement, paper, tx.today)
  return {paper, reviewer: isReviewer(params, tx.actor.accountId)}
}

/** @throws Refusal forbidden: he helped to prepare it; conflict: reviewed already */
export async function addNote(tx: Tx, engagementId: string, paperId: string, {note}: {note: string}) {
  const {paper, reviewer} = await paperToReview(tx, engagementId, paperId)
  if (!reviewer) throw forbidden('paper.problem.noWay')
  if (paper.state === 'reviewed') throw conflict('paper.problem.reviewedAlready')
  const {accountId, name} = tx.actor
  const noted = {notedBy: accountId, notedByName: name, notedAt: tx.now}
  await notes.add(tx, {engagementId, unitId: paper.unitId, paperId, note, ...noted}, 'noted')
}

async function openNote(tx: Tx, paper: WorkingPaperTable, noteId: string, version: number) {
  const row = await notes.locked(tx, noteId, null, {paperId: paper.id})
  if (row.clearedAt !== null) throw conflict('paper.problem.clearedAlready')
  assertUnchanged(row, version)
  return row
}

/** Answers a note. The answer can be changed until the note is cleared. */
export async function answerNote(
  tx: Tx,
  engagementId: string,
  paperId: string,
  noteId: string,
  {answer, version}: {answer: string; version: number},
): Promise<void> {
  const {paper} = await lockPaperForWriting(tx, engagementId, paperId, null)
  const row = await openNote(tx, paper, noteId, version)
  if (row.notedBy === tx.actor.accountId) throw forbidden('paper.problem.ownNote')
  await notes.change(tx, row, {answer, answeredByName: tx.actor.name, answeredAt: tx.now}, 'answered')
}

/** Clears a note whose answer suffices: done by whoever wrote the note or by another reviewer, never by a preparer. */
export async function clearNote(
  tx: Tx,
  engagementId: string,
  paperId: string,
  noteId: string,
  {version}: {version: number},
): Promise<void> {
  const {paper, reviewer} = await paperToReview(tx, engagementId, paperId)
  const row = await openNote(tx, paper, noteId, version)
  if (!mayClear(row, reviewer, tx.actor.accountId)) throw forbidden('paper.problem.noWay')
  if (row.answer === null) throw conflict('paper.problem.notAnswered')
  const cleared = {clearedByName: tx.actor.name, clearedAt: tx.now}
  await notes.change(tx, row, cleared, 'cleared', {after: {answer: row.answer}})
}

/** @throws Refusal forbidden: somebody else wrote it; conflict: cleared, so a review may rest on it */
export async function withdrawNote(
  tx: Tx,
  engagementId: string,
  paperId: string,
  noteId: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const {paper} = await paperToReview(tx, engagementId, paperId)
  const row = await openNote(tx, paper, noteId, version)
  if (row.notedBy !== tx.actor.accountId) throw forbidden()
  await notes.remove(tx, row, 'note-withdrawn', {reason})
}
