// The fields of the forms of minutes.
import {field, type Input, type Versioned} from '#web'

export const minutesFields = {
  guests: field.textarea(8000, {help: 'minutes.field.guestsHelp', optional: true}),
  opening: field.textarea(20_000, {optional: true, rows: 6}),
  closing: field.textarea(20_000, {optional: true}),
  takenBy: field.text(240),
  checkedBy: field.text(240, {optional: true}),
}
export type MinutesInput = Versioned<typeof minutesFields>

export const discussionFields = {discussion: field.textarea(60_000, {optional: true, rows: 16})}
export type DiscussionInput = Versioned<typeof discussionFields>

export const commentFields = {
  itemId: field.reference({label: 'minutes.field.item', optional: true, blank: 'minutes.field.whole'}),
  text: field.textarea(8000, {rows: 6}),
}
export type CommentInput = Input<typeof commentFields>

export const answerFields = {answer: field.textarea(8000)}
export type AnswerInput = Versioned<typeof answerFields>

export const confirmationFields = {
  meetingId: field.reference({label: 'minutes.field.meeting', help: 'minutes.field.meetingHelp'}),
  corrections: field.textarea(20_000, {help: 'minutes.field.correctionsHelp', optional: true, rows: 6}),
}
export type ConfirmationInput = Versioned<typeof confirmationFields>
