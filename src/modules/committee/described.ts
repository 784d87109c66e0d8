// The list of meetings, as programs are told of it.
import {badge, type DescribedList, day, href, id, text, year} from '#services/api'
import {meetingsPath} from './meeting/meeting.ts'

export const lists: Record<string, DescribedList> = {
  [meetingsPath]: {
    summary: 'Meetings, the latest first',
    place: 'before',
    query: {committee: id, year},
    item: {
      ...{id, href, name: text, committee: text, heldOn: day, place: text, badge},
      startsAt: text.describe('The time of day in Thailand.'),
    },
  },
}
