// The API operations that list and read resolutions. A program never gets the resolution of a secret item.
import {z} from 'zod'
import {can, type Translate} from '#core'
import {notFound, orNotFound} from '#lib'
import {type ApiRequest, input, listOperation, openDeclaredList, output, readOperation} from '#services/api'
import {findVisibleAgendaItem} from '../agenda/agenda-item.store.ts'
import {agendaItemKinds, agendaItemPath} from '../agenda/agenda-item.ts'
import {committeeParameter, dateCursorParameter, loadCommitteeChoices} from '../meeting/api-query.ts'
import {visibleMeeting} from '../meeting/meeting.store.ts'
import {listResolutionTasks, resolutions} from '../resolution/resolution.store.ts'
import {resolutionPath, resolutionSubject} from '../resolution/resolution.ts'
import {formatResolutionText, hasVoteCount} from '../resolution/resolution-wording.ts'
import {voteMethods} from '../resolution/vote.ts'
import type {ResolutionRow} from './register.store.ts'
import {resolutionsPath} from './register.ts'
import {resolutionList} from './resolution.list.ts'

const {text, date} = output

const resolutionItem = z
  .object({
    id: output.id,
    href: output.href,
    title: text.describe('The title of the agenda item.'),
    text: text.describe('What was resolved. A defeated motion is marked, and followed by what was decided instead.'),
    carried: z.boolean().describe('The motion was carried.'),
    way: z
      .enum([...voteMethods, 'minutes'])
      .describe('`assent`: nobody objected. `show`: by show of hands. `minutes`: copied from paper minutes.'),
    resolvedOn: date.describe('The day of the resolution.'),
    committeeId: output.id.describe('The committee.'),
    committee: text.describe('The name of the committee.'),
    meetingId: output.id.describe('The meeting.'),
    meeting: text.describe('The number and year of the meeting, such as 1/2570.'),
    itemId: output.id.describe('The agenda item.'),
  })
  .meta({id: 'ResolutionItem'})

const votes = z.object({
  for: z.int().describe('The votes for the motion.'),
  against: z.int().describe('The votes against the motion.'),
  abstained: z.int().describe('The abstentions.'),
  casting: z.enum(['for', 'against']).nullable().describe('The presiding member’s casting vote; null without one.'),
})

const task = z.object({
  id: output.id,
  what: text.describe('What is to be done.'),
  who: text.describe('The name of its owner.'),
  ownerUnitId: output.id.nullable().describe('The unit that owns it; null without one.'),
  dueOn: date.nullable().describe('The deadline; null without one.'),
  doneOn: date.nullable().describe('When it was done; null until then.'),
})

const resolution = resolutionItem
  .extend({
    votes: votes.nullable().describe('The count; null if `way` is `assent` or `minutes`.'),
    tasks: z.array(task).nullable().describe('Its tasks, one for each owner; null if the reader may not see them.'),
  })
  .meta({id: 'Resolution'})

const presentResolutionItem = (
  row: Omit<ResolutionRow, 'kind' | 'secrecy' | 'committeeKind'>,
  t: Translate,
): z.output<typeof resolutionItem> => ({
  id: row.id,
  href: agendaItemPath({id: row.itemId, meetingId: row.meetingId}),
  title: row.title,
  text: formatResolutionText(row, t),
  carried: row.carried === 1,
  way: row.way,
  resolvedOn: row.resolvedOn,
  committeeId: row.committeeId,
  committee: row.committeeName,
  meetingId: row.meetingId,
  meeting: `${row.number}/${row.year}`,
  itemId: row.itemId,
})

async function readResolution({deps: {db}, ability, param, t}: ApiRequest): Promise<z.output<typeof resolution>> {
  const row = orNotFound(await resolutions.one(db, ability, param('id')))
  const {committeeName, number, year} = orNotFound(await visibleMeeting(db, ability, row.meetingId))
  const item = await findVisibleAgendaItem(db, ability, row.meetingId, row.itemId)
  if (item?.secrecy !== 'open') throw notFound()
  const tasks = can(ability, 'follow', resolutionSubject, row) ? await listResolutionTasks(db, row.id) : null
  return {
    ...presentResolutionItem({...row, title: item.title, committeeName, number, year}, t),
    votes: hasVoteCount(row)
      ? {for: row.votesFor, against: row.votesAgainst, abstained: row.abstained, casting: row.casting}
      : null,
    tasks:
      tasks?.map(({id, what, who, ownerUnitId, dueOn, doneOn}) => ({id, what, who, ownerUnitId, dueOn, doneOn})) ??
      null,
  }
}

const countColumns = ['committee', 'resolvedOn', 'outcome']

const listResolutions = listOperation({
  path: resolutionsPath,
  summary: 'Resolutions, the latest first, without those of secret items',
  title: 'resolutions.title',
  query: {
    q: input.text(200).optional().describe('Words to look for.'),
    committee: committeeParameter,
    kind: input.choice(agendaItemKinds, 'agenda.kind').optional().describe('The type of the agenda item.'),
    after: dateCursorParameter,
  },
  choices: {committee: loadCommitteeChoices},
  cursors: ['after'],
  columns: {
    sort: ['title', 'meeting', ...countColumns],
    count: countColumns,
    dates: ['resolvedOn'],
    cells: ['kind', 'outcome', 'votesFor', 'votesAgainst', 'abstained'],
  },
  item: resolutionItem,
  async open(request) {
    const list = await openDeclaredList(resolutionList, request)
    const {t} = request
    return {
      ...list,

      present: (rows: readonly ResolutionRow[]) => ({items: rows.map((row) => presentResolutionItem(row, t))}),
    }
  },
})

export const resolutionOperations = [
  listResolutions,
  readOperation({
    path: resolutionPath(':id'),
    summary: 'A resolution with its tasks',
    answer: resolution,
    read: readResolution,
  }),
]
