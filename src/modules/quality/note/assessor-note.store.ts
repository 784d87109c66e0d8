import {type Ability, entity, type Reader} from '#core'
import type {AssessorNoteTable} from '../assessor/tables.ts'
import {noteSubject} from './assessor-note.ts'

export const assessorNotes = entity('assessorNote', {
  subject: noteSubject,
  event: 'quality.note',
  name: 'about',
  page: {label: 'assessor.record.note'},
  own: ['version'],
  // the trail records that a note was written, but not what it says
  unlogged: ['assessmentId', 'accountId', 'about', 'words', 'writtenAt'],
})

/** The reader's own notes about an assessment, latest first. */
export const visibleNotes = (db: Reader, ability: Ability, assessmentId: string): Promise<AssessorNoteTable[]> =>
  assessorNotes.all(db, ability).where('assessmentId', '=', assessmentId).orderBy('id', 'desc').execute()
