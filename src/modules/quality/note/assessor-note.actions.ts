import type {Work} from '#core'
import {notFound} from '#lib'
import {notes} from './assessor-note.store.ts'
import type {NoteInput} from './assessor-note.ts'

export const writeNote = (work: Work, assessmentId: string, {about, words}: NoteInput): Promise<string> =>
  notes.add(
    work,
    'write',
    {assessmentId, accountId: work.actor.accountId ?? '', about, words, writtenAt: work.now},
    'written',
  )

async function ownNote(work: Work, assessmentId: string, id: string, version: number) {
  const row = await notes.held(work, id, 'write', version)
  if (row.assessmentId !== assessmentId) throw notFound()
  return row
}

export async function changeNote(work: Work, assessmentId: string, id: string, given: NoteInput): Promise<void> {
  const {about, words, version} = given
  const row = await ownNote(work, assessmentId, id, version)
  await notes.change(work, row, {about, words, writtenAt: work.now})
}

export async function removeNote(work: Work, assessmentId: string, id: string, version: number): Promise<void> {
  await notes.remove(work, await ownNote(work, assessmentId, id, version))
}
