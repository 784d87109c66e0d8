// The fields with which a request is recorded and answered.
import {acceptedFiles} from '#lib/file-kinds'
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {optionalNumberText, problemAt} from '#web/fields'
import {type RequestTable, requestKinds} from './request.ts'

export const notAhead = (name: string, day: Day | undefined, today: Day) =>
  day && day > today ? [problemAt(name, 'privacy.ahead')] : []

export const letterFields = {
  kind: field.radios(requestKinds, 'dataRequest.kind'),
  from: field.radios(['official', 'public'], 'dataRequest.from'),
  applicant: field.text(240),
  postNumber: field.parsedBy(field.text(60, {optional: true, help: true, width: 'short'}), optionalNumberText(60)),
  contact: field.textarea(500, {rows: 2}),
  identifiedBy: field.text(240, {help: true}),
  words: field.textarea(4000),
  receivedOn: field.actDay(),
  files: field.files({accept: acceptedFiles()}),
}
export type Letter = Input<typeof letterFields>

export const answerFields = {
  state: field.radios(['granted', 'refused'], 'dataRequest.state'),
  answer: field.textarea(8000, {optional: true, help: true}),
  answeredOn: field.actDay(),
  letter: field.text(120, {optional: true}),
  files: field.files({accept: acceptedFiles()}),
}
export type Answer = Input<typeof answerFields>

/** Only a copy that Mukda makes needs no words. */
export const checkAnswer = ({state, answer, answeredOn}: Partial<Answer>, row: RequestTable, today: Day) => [
  ...(state && answer === null && (state === 'refused' || row.kind !== 'see' || !row.officialId)
    ? [problemAt('answer', `dataRequest.problem.${state}`)]
    : []),
  ...notAhead('answeredOn', answeredOn, today),
  ...(answeredOn && answeredOn < row.receivedOn
    ? [problemAt('answeredOn', 'privacy.notBefore', {day: row.receivedOn})]
    : []),
]
