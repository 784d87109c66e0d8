import {correctionReason, field, type Input} from '#web'
import {letter, longText} from '../counter/step.ts'
import {clockTime} from './mediation.steps.ts'

const day = field.omissible(field.actDay())
const text = field.omissible(longText({}))

/** Those of a step that was not taken are left out. */
export const disputeCorrectionFields = {
  evidenceAskedOn: day,
  evidenceWanted: text,
  evidenceLetter: field.text(120, {optional: true}),
  settledOn: day,
  terms: field.omissible(field.textarea(8000, {rows: 6})),
  unsettledKnownOn: day,
  referredOn: day,
  opinion: text,
  letter,
  decidedOn: day,
  decision: text,
  reason: correctionReason,
}
export type DisputeCorrection = Input<typeof disputeCorrectionFields>

export const meetingCorrectionFields = {
  plannedOn: field.plannedDay(),
  beginsAt: field.custom({kind: 'text', max: 20, width: 'short', help: true}, clockTime),
  venue: field.text(240),
  letter,
  heldOn: field.actDay(),
  present: longText({help: true}),
  offer: longText({optional: true, help: true}),
  mayRecord: field.checkbox(),
  result: field.radios(['agreed', 'again', 'failed'], 'consumer.result'),
  reason: correctionReason,
}
export type MeetingCorrection = Input<typeof meetingCorrectionFields>
