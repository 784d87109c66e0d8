import {withEvents} from '#core'

export const notes = withEvents('reviewNote', {
  subject: 'WorkingPaper',
  of: 'paperId',
  event: 'audit.working-paper',
  own: ['version'],
  known: ['note'],
  // where it stands; the event's actor and time
  unlogged: [
    'engagementId',
    'notedBy',
    'notedByName',
    'notedAt',
    'answeredByName',
    'answeredAt',
    'clearedByName',
    'clearedAt',
  ],
})
