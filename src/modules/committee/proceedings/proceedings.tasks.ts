import type {TaskLoader} from '#services/tasks'
import {isInquiryCommittee, meetingPath} from '../meeting/meeting.ts'
import {listUnrecordedPastMeetings} from './proceedings.store.ts'
import {proceedingsPath} from './proceedings.ts'

/**
 * Gives the secretary a task to record each meeting whose date has passed. For a draft meeting, the task is to record
 * its invitation first or to cancel it.
 */
export const proceedingsTasks: TaskLoader = async ({db, clock}, {ability}) =>
  (await listUnrecordedPastMeetings(db, ability, clock.today())).map((row) => ({
    label: {key: row.state === 'draft' ? 'proceedings.task.notice' : 'proceedings.task.record'},
    about: {key: 'meeting.tile.about', values: {committee: row.committeeName, day: row.heldOn}},
    href: row.state === 'draft' ? `${meetingPath(row.id)}/notice` : proceedingsPath(row.id),
    isFromPaper: true,
    cameOn: row.heldOn,
    unlisted: isInquiryCommittee(row),
  }))
