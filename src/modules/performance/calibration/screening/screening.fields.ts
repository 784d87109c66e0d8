import {correctionReason, field, type Input, type Versioned} from '#web'
import {choice, optionalText} from '#web/fields'
import {yesOrNo} from '../../forms.ts'
import {answers} from './screening.ts'

export const screeningFields = {committeeId: field.reference()}
export type ScreeningInput = Versioned<typeof screeningFields>

/** An opinion on one form (`form`), on the list of an office (`unit`) or, without either, on the whole list. */
export const opinionFields = {
  meetingId: field.reference(),
  form: field.hidden(optionalText(26)),
  unit: field.hidden(optionalText(26)),
  agrees: yesOrNo('calibration.opinion.agrees', 'calibration.opinion.differs'),
  opinion: field.textarea(8000, {optional: true}),
}
export type OpinionInput = Input<typeof opinionFields>

export const answerFields = {
  answer: field.custom({kind: 'radios'}, choice(answers)),
  answeredOn: field.actDay(),
  answerReason: field.textarea(8000),
  reason: field.omissible(correctionReason),
}
export type AnswerInput = Versioned<typeof answerFields>
