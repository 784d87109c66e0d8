// The list of matters, as programs are told of it.
import {z} from 'zod'
import {badge, type DescribedList, day, href, id, maybeText, text, year} from '#services/api'
import {matterStates, mattersPath, natures} from './matter/matter.ts'

export const lists: Record<string, DescribedList> = {
  [mattersPath]: {
    summary: 'Matters of the Damrongtham centre, the newest first, without their petitioners',
    place: 'before',
    query: {
      q: text.describe('Words to look for, or a number such as 12/2570.'),
      state: z.enum(['open', ...matterStates]),
      year: year.describe('A fiscal year of the Buddhist Era.'),
      ...{district: text, topic: text, channel: text, nature: z.enum(natures)},
      concern: z.enum(['unasked']).describe('Those of which nobody has said whom they concern.'),
    },
    item: {
      ...{id, href, number: text, state: z.enum(matterStates), receivedOn: day, toldOn: day.nullable(), badge},
      title: maybeText.describe('Null, as are `topic` and `place`, once the matter is handed over.'),
      ...{urgent: z.boolean(), topic: maybeText, place: maybeText},
    },
  },
}
