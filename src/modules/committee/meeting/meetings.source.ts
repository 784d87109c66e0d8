// The columns by which the list of meetings can be sorted and counted.
import type {Reader} from '#core'
import type {FormerListSource} from '#services/lists'
import type {PageViewerContext} from '#web'
import {type MeetingListRow, visibleMeetings} from './meeting.store.ts'
import {meetingTones} from './meeting.ts'
import {meetingBadge, meetingPlaceLabel} from './meetings.page.ts'

export const buildMeetingListSource = (
  db: Reader,
  {ability, t}: PageViewerContext,
  filter: {committeeId?: string; year?: number},
): FormerListSource<MeetingListRow> => ({
  columns: [
    {
      name: 'number',
      label: t('meeting.one'),
      kind: 'number',
      value: (row) => row.year * 10_000 + row.number,
      text: ({number, year}) => t('meeting.number', {number, year}),
      sortOnly: true,
    },
    {name: 'committee', label: t('meeting.field.committee'), value: (row) => row.committeeName},
    {name: 'heldOn', label: t('meeting.field.heldOn'), kind: 'day', value: (row) => row.heldOn},
    {name: 'place', label: t('meeting.field.place'), value: (row) => meetingPlaceLabel(row, t)},
    {
      name: 'state',
      label: t('meeting.stateHead'),
      value: (row) => meetingBadge(row, t).label,
      order: Object.keys(meetingTones).map((state) => t(`meeting.state.${state}`)),
    },
  ],
  readAll: () => visibleMeetings(db, ability, {...filter, limit: Number.MAX_SAFE_INTEGER}),
})
