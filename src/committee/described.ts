// The list of meetings, as programs are told of it.
import type {DescribedList} from '../platform/api/programs.ts'
import {badge, day, href, id, text, year} from '../platform/api/shapes.ts'
import {meetingsAddress} from './meeting/meeting.ts'

export const lists: Record<string, DescribedList> = {
  [meetingsAddress]: {
    summary: 'Meetings, the latest first',
    place: 'before',
    query: {committee: id, year},
    item: {
      ...{id, href, name: text, committee: text, heldOn: day, place: text, badge},
      startsAt: text.describe('The time of day in Thailand.'),
    },
  },
}
