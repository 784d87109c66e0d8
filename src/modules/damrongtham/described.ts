// The API description of the list of matters.
import {z} from 'zod'
import {
  type ApiListDescription,
  anyObjectSchema,
  apiDateSchema,
  badge,
  href,
  id,
  nullableText,
  pickListFields,
  sortAndCountQueryParams,
  text,
  year,
} from '#services/api'
import {matterNatures, matterStates, mattersPath} from './matter/matter.ts'

export const lists: Record<string, ApiListDescription> = {
  [mattersPath]: {
    summary: 'Matters of the Damrongtham centre, the newest first, without their petitioners',
    place: 'before',
    query: {
      q: text.describe('Words to look for, or a number such as 12/2570.'),
      state: z.enum(['open', ...matterStates]),
      year: year.describe('A fiscal year of the Buddhist Era.'),
      ...{district: text, topic: text, channel: text, nature: z.enum(matterNatures)},
      concern: z.enum(['unasked']).describe('Those of which nobody has said whom they concern.'),
      ...sortAndCountQueryParams,
    },
    item: {
      id,
      href,
      number: text.describe('Such as 12/2570.'),
      state: z
        .enum(matterStates)
        .describe(
          '`ours`: with the centre. `sent`: with an agency. `answered`, `checked`: before and after the centre’s check.',
        ),
      badge,
      receivedOn: apiDateSchema.describe('When the centre received it.'),
      toldOn: apiDateSchema
        .nullable()
        .describe('When the petitioner first heard of its progress or end; null until then.'),
      title: nullableText.describe('What it is about; null once it is handed over.'),
      urgent: z.boolean().describe('It is marked as urgent; false once it is handed over.'),
      topic: nullableText.describe('One of the centre’s topics; null without one, or once it is handed over.'),
      place: nullableText.describe('Subdistrict and district; null without them, or once it is handed over.'),
    },
    page: {
      ...pickListFields('pager', 'lead', 'search', 'filters', 'chips', 'clear', 'tabs', 'add', 'arrangement', 'counts'),
      ...pickListFields('export'),
      person: anyObjectSchema.describe('The box that searches for a petitioner.'),
    },
  },
}
