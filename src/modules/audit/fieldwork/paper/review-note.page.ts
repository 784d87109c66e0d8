// The reviewers' notes on the page of a working paper.

import type {Translate} from '#core'
import {confirmButton} from '#web'
import {isReviewer} from '../programme/review-method.ts'
import type {PaperRead} from './read-paper.ts'
import {mayClear} from './review-note.ts'
import {paperPath} from './working-paper.ts'

type Note = PaperRead['notes'][number]
type Reader = {accountId: string | null; reviews: boolean; t: Translate}

/** `reviews`: the reader may review this paper, and papers of the engagement can still be changed. */
export function noteItems({paper, notes, writes, asked: params}: PaperRead, {accountId, reviews, t}: Reader) {
  const reviewer = isReviewer(params, accountId)
  return notes.map((note) => {
    const path = `${paperPath(paper)}/notes/${note.id}`
    const open = note.clearedAt === null
    const clears = reviews && open && note.answer !== null && mayClear(note, reviewer, accountId)
    return {
      id: note.id,
      note: note.note,
      by: note.notedByName,
      at: note.notedAt,
      answer: note.answer,
      answeredBy: note.answeredByName,
      answeredAt: note.answeredAt,
      clearedBy: note.clearedByName,
      clearedAt: note.clearedAt,
      state: noteState(note, t),
      reply:
        writes && open && note.notedBy !== accountId
          ? {href: `${path}/answer`, label: t(note.answer === null ? 'paper.note.reply' : 'paper.note.replyAnew')}
          : null,
      mistake: reviews && open && note.notedBy === accountId ? `${path}/mistake` : null,
      clear: clears ? clearButton(note, path, t) : null,
    }
  })
}

const clearButton = ({version}: Note, path: string, t: Translate) =>
  confirmButton({action: `${path}/clearing`, label: t('paper.note.clear'), what: t('paper.note.clearWhat'), version}, t)

function noteState({answer, clearedAt}: Note, t: Translate) {
  if (clearedAt !== null) return {label: t('paper.note.cleared'), tone: 'good'}
  return answer === null
    ? {label: t('paper.note.open'), tone: 'attention'}
    : {label: t('paper.note.answered'), tone: 'info'}
}
