import type {Translate} from '#core'
import {createObjectCache} from '#lib'
import type {MeetingListRow} from './meeting.store.ts'
import {meetingPath, meetingTones} from './meeting.ts'

export const meetingBadge = ({state}: Pick<MeetingListRow, 'state'>, t: Translate) => ({
  tone: meetingTones[state],
  label: t(`meeting.state.${state}`),
})

const cachedBadges = createObjectCache<Translate, ReturnType<typeof meetingBadge>>(Object.keys(meetingTones).length)

const meetingPlaceLabel = (row: MeetingListRow, t: Translate): string =>
  row.place ?? t(row.electronic === 1 ? 'meeting.online' : 'pastMeeting.unrecorded')

export const buildMeetingRow = (row: MeetingListRow, t: Translate) => ({
  id: row.id,
  href: meetingPath(row.id),
  name: t('meeting.number', {number: row.number, year: row.year}),
  committee: row.committeeName,
  heldOn: row.heldOn,
  startsAt: row.startsAt,
  place: meetingPlaceLabel(row, t),
  badge: cachedBadges(t, row.state, () => meetingBadge(row, t)),
})
