import {field, type Input, type Versioned} from '#web'
import {documentField} from '../entry/entry.fields.ts'

/** They follow the fields of the part of the file that is meant. */
export const requestFields = {
  request: field.textarea(4000, {label: 'entry.owner.request', help: 'entry.owner.requestHelp'}),
  document: documentField,
}

export const answerFields = {
  outcome: field.radios(['accepted', 'refused'], 'entry.owner.verb', {label: 'entry.owner.outcome'}),
  answer: field.textarea(4000, {label: 'entry.owner.answer', help: 'entry.owner.answerHelp'}),
}

export type RequestInput = Input<typeof requestFields>
export type AnswerInput = Versioned<typeof answerFields>
