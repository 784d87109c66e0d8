import {assertUnchanged, type Work} from '#core'
import {conflict, forbidden} from '#lib'
import type {WorkingPaperTable} from '../engagement/tables.ts'
import {isReviewer} from '../programme/review-way.ts'
import {paperReviewAsked} from './paper-review.ts'
import {notes} from './review-note.store.ts'
import {mayClear} from './review-note.ts'
import {paperInHand, paperToWrite, writtenEngagement} from './working-paper.actions.ts'

/** The paper, for a reviewer, and whether he had no part in preparing it. */
async function paperToReview(work: Work, engagementId: string, paperId: string) {
  const engagement = await writtenEngagement(work, engagementId, 'review')
  const paper = await paperInHand(work, engagement, paperId, null)
  work.require('review', 'WorkingPaper', paper)
  const asked = await paperReviewAsked(work.db, engagement, paper, work.today)
  return {paper, reviewer: isReviewer(asked, work.actor.accountId)}
}

/** @throws Refusal forbidden: he helped to prepare it; conflict: reviewed already */
export async function addNote(work: Work, engagementId: string, paperId: string, {note}: {note: string}) {
  const {paper, reviewer} = await paperToReview(work, engagementId, paperId)
  if (!reviewer) throw forbidden('paper.problem.noWay')
  if (paper.state === 'reviewed') throw conflict('paper.problem.reviewedAlready')
  const {accountId, name} = work.actor
  const noted = {notedBy: accountId, notedByName: name, notedAt: work.now}
  await notes.add(work, {engagementId, unitId: paper.unitId, paperId, note, ...noted}, 'noted')
}

async function openNote(work: Work, paper: WorkingPaperTable, noteId: string, version: number) {
  const row = await notes.locked(work, noteId, null, {paperId: paper.id})
  if (row.clearedAt !== null) throw conflict('paper.problem.clearedAlready')
  assertUnchanged(row, version)
  return row
}

/** Answers a note. The answer can be changed until the note is cleared. */
export async function answerNote(
  work: Work,
  engagementId: string,
  paperId: string,
  noteId: string,
  {answer, version}: {answer: string; version: number},
): Promise<void> {
  const {paper} = await paperToWrite(work, engagementId, paperId, null)
  const row = await openNote(work, paper, noteId, version)
  if (row.notedBy === work.actor.accountId) throw forbidden('paper.problem.ownNote')
  await notes.change(work, row, {answer, answeredByName: work.actor.name, answeredAt: work.now}, 'answered')
}

/** Clears a note whose answer suffices: done by whoever wrote the note or by another reviewer, never by a preparer. */
export async function clearNote(
  work: Work,
  engagementId: string,
  paperId: string,
  noteId: string,
  {version}: {version: number},
): Promise<void> {
  const {paper, reviewer} = await paperToReview(work, engagementId, paperId)
  const row = await openNote(work, paper, noteId, version)
  if (!mayClear(row, reviewer, work.actor.accountId)) throw forbidden('paper.problem.noWay')
  if (row.answer === null) throw conflict('paper.problem.notAnswered')
  const cleared = {clearedByName: work.actor.name, clearedAt: work.now}
  await notes.change(work, row, cleared, 'cleared', {after: {answer: row.answer}})
}
