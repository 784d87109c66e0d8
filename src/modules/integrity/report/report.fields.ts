// A portal serves its forms itself, so here the declared fields are shown and read without `formGroup`.
import {field} from '#web'
import {letterFields, longest} from '../complaint/letter.ts'

export const additionFields = {
  words: field.textarea(longest, {help: 'publicReport.help.what'}),
  named: letterFields.named,
}
