import type {Tx} from '#core'
import {notFound} from '#lib'
import {field, type Input} from '#web'
import {notes} from './assessor-note.store.ts'

export const noteFields = {
  about: field.text(255, {label: 'assessor.note.about', help: 'assessor.note.aboutHelp', optional: true}),
  words: field.textarea(20_000, {label: 'assessor.note.words', rows: 10}),
}
type NoteInput = Input<typeof noteFields>

export const writeNote = (tx: Tx, assessmentId: string, {about, words: text}: NoteInput): Promise<string> =>
  notes.add(
    tx,
    'write',
    {assessmentId, accountId: tx.actor.accountId ?? '', about, words: text, writtenAt: tx.now},
    'written',
  )

async function ownNote(tx: Tx, assessmentId: string, id: string, version: number | null) {
  const row = await notes.lockForUpdate(tx, id, 'write', version)
  if (row.assessmentId !== assessmentId) throw notFound()
  return row
}

export async function changeNote(
  tx: Tx,
  assessmentId: string,
  id: string,
  input: NoteInput & {version: number},
): Promise<void> {
  const {about, words: text, version} = input
  const row = await ownNote(tx, assessmentId, id, version)
  await notes.change(tx, row, {about, words: text, writtenAt: tx.now})
}

export const noteWithdrawal = notes.withdrawal({lockEntry: ownNote})
