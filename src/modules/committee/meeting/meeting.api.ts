// The API operations that list and read meetings. Of a secret agenda item, a program gets only the number.
import {z} from 'zod'
import type {Translate} from '#core'
import {orNotFound} from '#lib'
import {type ApiRequest, input, listOperation, openDeclaredList, output, readOperation} from '#services/api'
import {agendaItemPath, agendaItemTones} from '../agenda/agenda-item.ts'
import type {AgendaItemState, MeetingState} from '../tables.ts'
import {committeeParameter, dateCursorParameter, loadCommitteeChoices} from './api-query.ts'
import {meetingList} from './meeting.list.ts'
import {type MeetingListRow, visibleMeeting} from './meeting.store.ts'
import {meetingPath, meetingsPath, meetingTones} from './meeting.ts'
import {loadLiveMeeting} from './meeting-file.ts'
import {formatMeetingName} from './meeting-reading.ts'
import {buildMeetingRow} from './meetings.page.ts'

const {text, date} = output

const meetingItem = z
  .object({
    id: output.id,
    href: output.href,
    name: text.describe('Its number and year, in words.'),
    number: z.int().describe('Its number among the committee’s meetings of the year.'),
    year: output.year.describe('The calendar year of its number, in the Buddhist Era.'),
    committeeId: output.id.describe('The committee.'),
    committee: text.describe('The name of the committee.'),
    heldOn: date.describe('The day on which it is or was held.'),
    startsAt: text.describe('The time in Thailand, such as 09:30; empty if a meeting from paper has none.'),
    place: text.describe('Where it meets, or a note that it is online or the place is not recorded.'),
    electronic: z.boolean().describe('Members can take part online.'),
    state: z
      .enum(Object.keys(meetingTones) as MeetingState[])
      .describe('`called`: the notice is sent. `open`: under way. `failed`: it lacked a quorum.'),
    badge: output.badge,
  })
  .meta({id: 'MeetingItem'})

const agendaItem = z.object({
  id: output.id,
  href: output.href,
  number: text.describe('Its number on the agenda, such as 4.2.'),
  title: text.describe('What it is about.'),
  kind: text.nullable().describe('Its type, as the list of resolutions takes it; null without one.'),
  state: z
    .enum(Object.keys(agendaItemTones) as AgendaItemState[])
    .describe('`open`: under discussion. `noted`: closed without a vote.'),
  resolutionId: output.id.nullable().describe('Its resolution; null without one.'),
})

const member = z.object({
  id: output.id.describe('The seat, as a correction of the record takes it.'),
  name: text.describe('Who holds the seat.'),
  capacity: text.describe('The kind of seat, such as `chair` or `secretary`.'),
})

export const meetingAnswer = meetingItem
  .extend({
    version: output.version,
    title: text.describe('The heading of its page: committee, number and year.'),
    noticeSentOn: date.nullable().describe('When the notice was sent; null without a notice.'),
    members: z.array(member).describe('The occupied seats on the day of the meeting.'),
    items: z.array(agendaItem).describe('The agenda, in order, without the withheld items.'),
    withheld: z.array(text).describe('The numbers of the items that are secret or hidden from the reader.'),
  })
  .meta({id: 'Meeting'})

const presentMeetingItem = (row: MeetingListRow, t: Translate): z.output<typeof meetingItem> => ({
  ...buildMeetingRow(row, t),
  number: row.number,
  year: row.year,
  committeeId: row.committeeId,
  electronic: row.electronic === 1,
  state: row.state,
})

/** Reads the meeting whose ID is in the path. */
export async function readMeeting({deps, ability, param, t}: ApiRequest): Promise<z.output<typeof meetingAnswer>> {
  const row = orNotFound(await visibleMeeting(deps.db, ability, param('id')))
  const {items, numbers, withheld, seats, resolutions} = await loadLiveMeeting(deps, row, {ability})
  const hidden = new Set([
    ...withheld.map(({number}) => number),
    ...items.filter(({secrecy, state}) => secrecy !== 'open' && state !== 'withdrawn').map(({id}) => numbers.get(id)),
  ])
  return {
    ...presentMeetingItem(row, t),
    version: row.version,
    title: formatMeetingName(row, t),
    noticeSentOn: row.noticeSentOn,
    members: seats.map(({id, name, capacity}) => ({id, name, capacity})),
    items: items
      .filter(({id, secrecy}) => secrecy === 'open' && numbers.has(id))
      .map(({id, title, kind, state}) => ({
        id,
        href: agendaItemPath({id, meetingId: row.id}),
        number: numbers.get(id) ?? '',
        title,
        kind,
        state,
        resolutionId: resolutions.find(({itemId}) => itemId === id)?.id ?? null,
      })),
    withheld: [...numbers.values()].filter((number) => hidden.has(number)),
  }
}

const countColumns = ['committee', 'heldOn', 'place', 'state']

const listMeetings = listOperation({
  path: meetingsPath,
  summary: 'Meetings, the latest first',
  title: 'meeting.many',
  query: {
    committee: committeeParameter,
    year: input.year.optional().describe('A calendar year of the Buddhist Era.'),
    before: dateCursorParameter,
  },
  choices: {committee: loadCommitteeChoices},
  cursors: ['before'],
  columns: {sort: ['number', ...countColumns], count: countColumns, dates: ['heldOn'], cells: ['members']},
  item: meetingItem,
  async open(request) {
    const list = await openDeclaredList(meetingList, request)
    const {t} = request
    return {
      ...list,

      present: (rows: readonly MeetingListRow[]) => ({items: rows.map((row) => presentMeetingItem(row, t))}),
    }
  },
})

export const meetingOperations = [
  listMeetings,
  readOperation({
    path: meetingPath(':id'),
    summary: 'A meeting with its agenda',
    answer: meetingAnswer,
    read: readMeeting,
  }),
]
