// The API operations that correct the record of a meeting and reopen a meeting.
import {formOperation, formReadOperation, input} from '#services/api'
import {meetingAnswer, readMeeting} from '../meeting/meeting.api.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {requireVisibleMeeting} from '../meeting/meeting-reading.ts'
import {meetingRecordCorrectionPath} from './correction.ts'

const reason = input.text(2000).describe('Why the record is changed, for the audit trail.')

const correctRecord = formOperation({
  path: meetingRecordCorrectionPath(':id'),
  summary: 'Correct the times and attendance of an ended meeting',
  body: {
    reason,
    opened: input.text(20).optional().describe('When it began, such as 09:30.'),
    ended: input.text(20).optional().describe('When it ended, such as 11:45.'),
    came: input.list(input.id).optional().describe('The seats of all who attended.'),
    stayed: input.list(input.id).nullish().describe('The seats of those who did not in fact come late or leave early.'),
    presiderId: input.id.nullish().describe('The seat of the member who was chosen to preside. It cannot be cleared.'),
  },
  toForm: (body) => ({...body, stayed: body.stayed ?? []}),
  check: async ({presiderId}, {ctx, deps}) =>
    presiderId === null && (await requireVisibleMeeting(ctx, deps)).presiderId !== null
      ? [{field: 'presiderId', message: {key: 'api.cannotBeCleared'}}]
      : [],
  answer: meetingAnswer,
  present: readMeeting,
})

const reopenMeeting = formOperation({
  path: `${meetingPath(':id')}/reopening`,
  summary: 'Reopen a meeting that has ended, failed or been cancelled',
  body: {reason},
  answer: meetingAnswer,
  present: readMeeting,
})

export const correctionOperations = [
  correctRecord,
  formReadOperation({
    path: correctRecord.path,
    summary: 'The times and attendance of an ended meeting, and the choices for correcting them',
    write: correctRecord,
  }),
  reopenMeeting,
  formReadOperation({path: reopenMeeting.path, summary: 'The form that reopens a meeting', write: reopenMeeting}),
]
