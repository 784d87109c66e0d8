import {field, type Input} from '#web'

export const noteFields = {
  about: field.text(255, {label: 'assessor.note.about', help: 'assessor.note.aboutHelp', optional: true}),
  words: field.textarea(20_000, {label: 'assessor.note.words', rows: 10}),
}
export type NoteInput = Input<typeof noteFields>
