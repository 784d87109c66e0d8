// The fields of a meeting's forms.
import {z} from 'zod'
import {field, type Input, type VersionedInput} from '#web'
import {optionalText} from '#web/fields'
import {clockTimeSchema, electronicMeetingSafeguards, meetingReplyAnswers} from './meeting.ts'

const hourAndPlace = {
  startsAt: field.custom({kind: 'text', help: 'meeting.field.startsAtHelp', width: 'short', max: 20}, clockTimeSchema),
  place: field.text(240, {neededWhen: 'meeting.field.placeNeeded', optional: true}),
}

const urgentReason = field.textarea(2000, {help: 'meeting.field.urgentReasonHelp', optional: true})

const isWebAddress = (text: string) => /^https?:$/.test(URL.parse(text)?.protocol ?? '')

const ifElectronic = {field: 'electronic', is: ['yes']}

const link = field.withSchema(
  field.text(2000, {help: 'meeting.field.linkHelp', optional: true, shownIf: ifElectronic}),
  optionalText(2000).refine((text) => text === null || isWebAddress(text), 'meeting.problem.link'),
)

export const meetingFields = {
  number: field.integer(1, 999, {help: 'meeting.field.numberHelp', optional: true}),
  heldOn: field.actDay(),
  ...hourAndPlace,
  electronic: field.checkbox({help: 'meeting.field.electronicHelp'}),
  controls: field.checkboxes(electronicMeetingSafeguards, 'meeting.control', {
    help: 'meeting.field.controlsHelp',
    optional: true,
    shownIf: ifElectronic,
  }),
  link,
}
export type MeetingInput = Omit<Input<typeof meetingFields>, 'link'> & {link?: string | null}

export const newMeetingFields = {
  committeeId: field.custom({kind: 'select', label: 'meeting.field.committee'}, optionalText(26)),
  recallOf: field.hidden(optionalText(26)),
  ...meetingFields,
}
export type NewMeetingInput = MeetingInput & Pick<Input<typeof newMeetingFields>, 'committeeId' | 'recallOf'>

export const meetingNoticeFields = {
  letter: field.text(120, {help: 'meeting.field.letterHelp'}),
  sentOn: field.actDay(),
  announcedBefore: field.checkbox(),
  urgentReason,
  recallStated: field.checkbox({help: 'meeting.field.recallStatedHelp'}),
}
export type MeetingNoticeInput = VersionedInput<typeof meetingNoticeFields>

export const postponementFields = {
  heldOn: field.plannedDay({label: 'meeting.field.postponedTo'}),
  ...hourAndPlace,
  reason: field.textarea(2000, {label: 'meeting.field.postponeReason'}),
  letter: field.text(120, {
    label: 'meeting.field.postponeLetter',
    help: 'meeting.field.postponeLetterHelp',
    optional: true,
  }),
  sentOn: field.actDay({label: 'meeting.field.postponeSentOn'}),
  urgentReason,
}
export type PostponementInput = VersionedInput<typeof postponementFields>

export const meetingReplyFields = {
  answer: field.radios(meetingReplyAnswers, 'meeting.answer'),
  reason: field.textarea(2000, {
    help: 'meeting.field.reasonHelp',
    neededWhen: 'meeting.field.reasonNeeded',
    optional: true,
    shownIf: {field: 'answer', is: ['cannot', 'substitute']},
  }),
  noReason: field.checkbox({
    label: 'meeting.field.noReason',
    optional: true,
    shownIf: {field: 'answer', is: ['cannot']},
  }),
  substitute: field.text(240, {optional: true, shownIf: {field: 'answer', is: ['substitute']}}),
}
export type MeetingReplyInput = Omit<Input<typeof meetingReplyFields>, 'noReason'> & {noReason?: boolean | null}

/** What the minutes say about an absent member who gave no reason. */
export const noReasonGiven = 'ไม่ได้แจ้งเหตุผล'

const ifMannerElectronic = {field: 'manner', is: ['electronic']}

export const noticeCorrectionFields = {
  heldOn: field.actDay({usualWithin: 180}),
  ...hourAndPlace,
  manner: field.radios(['room', 'electronic'], 'meeting.manner'),
  controls: field.custom(
    {...meetingFields.controls.widget, shownIf: ifMannerElectronic},
    z.preprocess((sent) => sent || null, meetingFields.controls.schema),
  ),
  link: field.custom({...link.widget, shownIf: ifMannerElectronic}, link.schema),
  letter: field.text(120),
  sentOn: field.actDay(),
  reason: field.textarea(2000, {label: 'paperRecord.field.reason', rows: 2}),
  urgentReason,
}
export type NoticeCorrection = Input<typeof noticeCorrectionFields>
