// The board of findings, as programs are told of it.
import {z} from 'zod'
import {badge, type DescribedList, day, href, id, maybeText, text} from '#services/api'
import {findingsPath} from '../finding.ts'
import {boardStates, orders, whats} from './board.ts'

const inLabels = maybeText.describe('In words.')

export const lists: Record<string, DescribedList> = {
  [findingsPath]: {
    summary: 'Issued findings: the open ones, unless a state is asked for',
    query: {
      what: z.enum(whats).describe('What they wait for.'),
      agency: id,
      severity: text.describe('As `severity.label` of an item.'),
      state: z.enum(boardStates),
      origin: z.enum(['own', 'others']).describe('Found by the audit unit, or by other bodies.'),
      order: z.enum(orders),
    },
    item: {
      ...{id, href, title: text, agency: text, severity: badge, badge},
      from: text.describe('The engagement, or the body that found it.'),
      letter: maybeText,
      reply: badge.nullable(),
      tort: z.looseObject({words: text, money: inLabels, late: z.boolean()}).nullable(),
      ...{issuedOn: day.nullable(), dueOn: day.nullable(), late: z.boolean()},
      ...{money: inLabels, age: inLabels, left: inLabels, percent: inLabels, extension: inLabels},
    },
  },
}
