import type {Tx} from '#core'
import {notFound} from '#lib'
import {field, type Input} from '#web'
import {assessorNotes} from './assessor-note.store.ts'

export const assessorNoteFields = {
  about: field.text(255, {label: 'assessor.note.about', help: 'assessor.note.aboutHelp', optional: true}),
  words: field.textarea(20_000, {label: 'assessor.note.words', rows: 10}),
}
type NoteInput = Input<typeof assessorNoteFields>

export const addAssessorNote = (tx: Tx, assessmentId: string, {about, words: text}: NoteInput): Promise<string> =>
  assessorNotes.add(
    tx,
    'write',
    {assessmentId, accountId: tx.actor.accountId ?? '', about, words: text, writtenAt: tx.now},
    'written',
  )

async function lockOwnNote(tx: Tx, assessmentId: string, id: string, version: number | null) {
  const row = await assessorNotes.lockForUpdate(tx, id, 'write', version)
  if (row.assessmentId !== assessmentId) throw notFound()
  return row
}

export async function changeAssessorNote(
  tx: Tx,
  assessmentId: string,
  id: string,
  input: NoteInput & {version: number},
): Promise<void> {
  const {about, words: text, version} = input
  const row = await lockOwnNote(tx, assessmentId, id, version)
  await assessorNotes.change(tx, row, {about, words: text, writtenAt: tx.now})
}

export const assessorNoteWithdrawal = assessorNotes.withdrawal({lockEntry: lockOwnNote})
