import type {ReadTasks} from '#services/tasks'
import {isInquiry, meetingPath} from '../meeting/meeting.ts'
import {unrecordedMeetings} from './proceedings.store.ts'
import {proceedingsPath} from './proceedings.ts'

/** Asks the secretary to record a meeting whose day has passed. Its invitation is recorded first, or it is cancelled. */
export const proceedingsTasks: ReadTasks = async ({db, clock}, {ability}) =>
  (await unrecordedMeetings(db, ability, clock.today())).map((row) => ({
    label: {key: row.state === 'draft' ? 'proceedings.task.notice' : 'proceedings.task.record'},
    about: {key: 'meeting.tile.about', values: {committee: row.committeeName, day: row.heldOn}},
    href: row.state === 'draft' ? `${meetingPath(row.id)}/notice` : proceedingsPath(row.id),
    isFromPaper: true,
    cameOn: row.heldOn,
    unlisted: isInquiry(row),
  }))
