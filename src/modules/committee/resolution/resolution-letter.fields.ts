// The fields of a letter that tells a resolution.
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {optionalText, problemAt} from '#web/fields'

export const letterFields = {
  concerned: field.hidden(optionalText(255)),
  addressee: field.text(255, {help: 'resolutionLetter.field.addresseeHelp'}),
  text: field.textarea(20_000, {help: 'resolutionLetter.field.textHelp', rows: 6}),
  enclosure: field.text(2000, {optional: true}),
  signer: field.text(240),
  letter: field.text(120, {help: 'resolutionLetter.field.letterHelp', optional: true}),
  sentOn: field.actDay({optional: true}),
  reason: field.textarea(2000, {help: 'resolutionLetter.field.reasonHelp', optional: true, rows: 2}),
}
export type LetterInput = Input<typeof letterFields>

/** Number and date are entered together, when the letter is sent. */
export const checkLetter = ({letter, sentOn}: Partial<LetterInput>, resolvedOn: Day, today: Day) => [
  ...(letter === null && sentOn ? [problemAt('letter', 'resolutionLetter.problem.noNumber')] : []),
  ...(letter && sentOn === null ? [problemAt('sentOn', 'resolutionLetter.problem.noDay')] : []),
  ...(sentOn && sentOn > today ? [problemAt('sentOn', 'resolutionLetter.problem.notYet')] : []),
  ...(sentOn && sentOn < resolvedOn
    ? [problemAt('sentOn', 'resolutionLetter.problem.beforeIt', {day: resolvedOn})]
    : []),
]
