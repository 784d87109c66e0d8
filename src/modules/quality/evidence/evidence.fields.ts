import {field, type Input} from '#web'

export const evidenceFields = {
  conforms: field.radios(['yes', 'no'], 'readiness.conforms'),
  words: field.textarea(4000, {help: 'readiness.evidence.wordsHelp'}),
  fromDay: field.date(),
  toDay: field.date({optional: true}),
}
export type NewEvidence = Input<typeof evidenceFields>
