// The fields with which a past meeting and its resolutions are copied from the minutes.

import {z} from 'zod'
import {commonPaperRecordFields} from '#services/signatures'
import {type Day, readClockTime} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {resolutionDateOrder} from '../resolution/resolution.invariants.ts'

export const pastResolutionTextFields = {
  title: field.text(240, {label: 'pastMeeting.field.title'}),
  text: field.textarea(20_000, {label: 'resolution.field.text', rows: 3}),
}

const followUpFields = {
  who: field.text(240, {label: 'resolution.task.who', help: 'pastMeeting.help.who', optional: true}),
  dueOn: field.plannedDay({label: 'resolution.task.dueOn', optional: true}),
}

export const pastResolutionFields = {...pastResolutionTextFields, ...followUpFields}
export type PastResolution = Input<typeof pastResolutionFields>

/** The keys of the form's ten resolution rows. Further resolutions can be added on the meeting's page. */
export const pastResolutionRowKeys = Array.from({length: 10}, (_, at) => String(at + 1))

export const pastTimeAndPlaceFields = {
  startsAt: field.custom(
    {kind: 'text', label: 'meeting.field.startsAt', help: 'meeting.field.startsAtHelp', width: 'short', optional: true},
    optionalText(20)
      .transform((text) => (text === null ? '' : readClockTime(text)))
      .pipe(z.string('meeting.problem.hour')),
  ),
  place: field.text(240, {label: 'meeting.field.place', optional: true}),
}

export const pastMeetingFields = {
  committeeId: field.reference({label: 'meeting.field.committee'}),
  number: field.integer(1, 999, {label: 'meeting.field.number', help: true}),
  doneOn: field.custom(
    {...commonPaperRecordFields.doneOn.widget, label: 'meeting.field.heldOn', help: true},
    commonPaperRecordFields.doneOn.schema,
  ),
  ...pastTimeAndPlaceFields,
  signer: field.choiceOrText(200),
  scans: field.custom(
    {...commonPaperRecordFields.scans.widget, label: 'pastMeeting.field.scans', help: true},
    commonPaperRecordFields.scans.schema,
  ),
  secret: field.checkbox({help: true}),
  resolutions: field.rows({
    keys: pastResolutionRowKeys,
    // The title and text are parsed as optional, so that a row can be left empty.
    fieldsOf: () => ({
      title: field.withSchema(pastResolutionTextFields.title, optionalText(240)),
      text: field.withSchema(pastResolutionTextFields.text, optionalText(20_000)),
      ...followUpFields,
    }),
  }),
}
export type PastMeetingInput = Input<typeof pastMeetingFields>

type FollowUp = {who?: string | null | undefined; dueOn?: Day | null | undefined}

/**
 * Validates the owner and due date of a resolution's task. `suffix` is appended to the field names to identify the
 * form's row.
 */
export const validatePastResolutionTask = ({who, dueOn}: FollowUp, heldOn: Day | undefined, suffix = '') => [
  ...(dueOn && who === null ? [buildFieldError(`who${suffix}`, 'pastMeeting.problem.whose')] : []),
  ...(heldOn ? resolutionDateOrder.listProblems(heldOn, {resolvedOn: heldOn, tasks: [{dueOn}]}) : []).map(
    (problem) => ({...problem, field: `dueOn${suffix}`}),
  ),
]

export const validatePastResolutions = ({resolutions = [], doneOn}: Partial<PastMeetingInput>) =>
  resolutions
    .filter(({title, text, who, dueOn}) => title || text || who || dueOn)
    .flatMap((row) => [
      ...(['title', 'text'] as const).flatMap((name) =>
        row[name] === null ? [buildFieldError(`${name}-${row.key}`, 'form.required')] : [],
      ),
      ...validatePastResolutionTask(row, doneOn, `-${row.key}`),
    ])
