// The list of matters for programs. It holds nothing about a petitioner, and cannot be searched by one.
import {z} from 'zod'
import {type Translate, translator} from '#core'
import {type ApiRequest, input, listOperation, openDeclaredList, output} from '#services/api'

import {fiscalYearOf} from '#thai'
import {matterNatures, matterOutcomes, matterStates, mattersPath} from '../matter/matter.ts'
import {loadCentreOptionLists} from '../option-lists.ts'
import {buildMatterFilters, buildMatterListItem} from './list.page.ts'
import {listMattersOnPage, type MatterListRow} from './list.store.ts'
import {matterPageSize, noDistrictFilter} from './list.ts'
import {matterList} from './matter.list.ts'

const {text, date} = output

export const matterItem = z
  .object({
    id: output.id,
    href: output.href,
    number: text.describe('Such as 12/2570.'),
    fiscalYear: output.year.describe('The fiscal year of its number, in the Buddhist Era.'),
    state: z
      .enum(matterStates)
      .describe(
        '`ours`: with the centre. `sent`: with an agency. `answered`, `checked`: before and after the centre’s check.',
      ),
    outcome: z
      .enum([...matterOutcomes, 'mistaken'])
      .nullable()
      .describe('How it ended; null unless it is closed. `mistaken`: it was entered in error.'),
    badge: output.badge,
    receivedOn: date.describe('When the centre received it.'),
    toldOn: date.nullable().describe('When the petitioner first heard of its progress or end; null until then.'),
    title: text.nullable().describe('What it is about; null once it is handed over.'),
    urgent: z.boolean().describe('It is marked as urgent; false once it is handed over.'),
    topic: text.nullable().describe('One of the centre’s topics; null without one, or once it is handed over.'),
    place: text.nullable().describe('Subdistrict and district; null without them, or once it is handed over.'),
    district: text.nullable().describe('The district; null without one, or once it is handed over.'),
    subdistrict: text.nullable().describe('The subdistrict; null without one, or once it is handed over.'),
  })
  .meta({id: 'MatterItem'})

export function presentMatterItem(row: MatterListRow, t: Translate): z.output<typeof matterItem> {
  const isHandedOver = row.state === 'handed-over'
  return {
    ...buildMatterListItem(row, t),
    fiscalYear: row.fiscalYear,
    outcome: row.state === 'closed' ? row.outcome : null,
    district: isHandedOver ? null : row.district,
    subdistrict: isHandedOver ? null : row.subdistrict,
  }
}

/** Builds the loader of the choices that the English page offers for a filter. */
const pageChoices =
  (name: string) =>
  async ({deps, today}: ApiRequest) => {
    const lists = await loadCentreOptionLists(deps.db, today)
    const fields = buildMatterFilters(lists, fiscalYearOf(today), translator('en'))
    return fields.find((field) => field.name === name)?.options ?? []
  }

/** Builds the loader of an office's list. A value that has left the list stays valid while a matter has it. */
const officeChoices = (name: 'district' | 'topic' | 'channel') => async (request: ApiRequest) => {
  const {ctx, deps, ability} = request
  const listed = await pageChoices(name)(request)
  const value = String(ctx.query[name])
  if (listed.some((option) => option.value === value)) return listed
  const isStored = (await listMattersOnPage(deps.db, ability, {[name]: value})).length > 0
  return isStored ? [...listed, {value, label: value}] : listed
}

const countColumns = ['receivedOn', 'topic', 'district', 'state']

export const listMatters = listOperation({
  path: mattersPath,
  summary: 'Matters of the Damrongtham centre, the newest first, without their petitioners',
  title: 'matter.many',
  query: {
    q: input.text(255).optional().describe('Words to look for, or a number such as 12/2570.'),
    state: input
      .choice(['open', ...matterStates])
      .optional()
      .describe('The state. `open` is any state before `closed`.'),
    year: input.year.optional().describe('A fiscal year of the Buddhist Era.'),
    district: input
      .text(255)
      .optional()
      .describe(`A district, or \`${noDistrictFilter}\` for the matters without one.`),
    topic: input.text(255).optional().describe('One of the centre’s topics.'),
    channel: input.text(255).optional().describe('One of the centre’s channels.'),
    nature: input.choice(matterNatures, 'matter.nature').optional().describe('The type of work.'),
    concern: input.choice(['unasked']).optional().describe('Those of which nobody has said whom they concern.'),
    before: input.id.optional().describe('Where the page begins. Do not make it: follow `next`.'),
  },
  choices: {
    state: pageChoices('state'),
    concern: pageChoices('concern'),
    district: officeChoices('district'),
    topic: officeChoices('topic'),
    channel: officeChoices('channel'),
  },
  cursors: ['before'],
  columns: {
    sort: ['title', 'number', ...countColumns],
    count: countColumns,
    dates: ['receivedOn'],
    cells: ['channel', 'nature', 'importance', 'agency', 'closedOn', 'daysOpen', 'daysToClose'],
  },
  item: matterItem,
  async open(request) {
    const {source} = await openDeclaredList(matterList, request)
    const {before = ''} = request.query
    return {
      source,
      async readPage() {
        const page = await source.readPage?.({before}, matterPageSize)
        return page ? {total: null, ...page} : null
      },
      present: (rows: readonly MatterListRow[]) => ({items: rows.map((row) => presentMatterItem(row, request.t))}),
    }
  },
})
