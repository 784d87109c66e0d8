// The API description of the list of meetings.
import {
  type ApiListDescription,
  apiDateSchema,
  badge,
  buildOptionalPathSchema,
  href,
  id,
  opaqueObjects,
  pickListFields,
  sortAndCountQueryParams,
  text,
  year,
} from '#services/api'
import {meetingsPath} from './meeting/meeting.ts'

export const lists: Record<string, ApiListDescription> = {
  [meetingsPath]: {
    summary: 'Meetings, the latest first',
    place: 'before',
    query: {committee: id, year, ...sortAndCountQueryParams},
    item: {
      id,
      href,
      name: text.describe('Its number and year, in words.'),
      committee: text.describe('The name of the committee.'),
      heldOn: apiDateSchema.describe('The day on which it is or was held.'),
      startsAt: text.describe('The time in Thailand, such as 09:30; empty if a meeting from paper has none.'),
      place: text.describe('Where it meets, or a note that it is online or the place is not recorded.'),
      badge,
    },
    page: {
      ...pickListFields('first', 'pager', 'lead', 'add', 'chips', 'clear', 'export', 'arrangement', 'counts'),
      addPast: buildOptionalPathSchema('the form for a meeting from paper'),
      coming: opaqueObjects.describe('On the first page the next three meetings, as items with `days` in words.'),
      committees: opaqueObjects.describe('A link for each committee.'),
      committeesLabel: text.describe('The heading of `committees`.'),
      years: opaqueObjects.describe('A link for each year.'),
      yearsLabel: text.describe('The heading of `years`.'),
    },
  },
}
