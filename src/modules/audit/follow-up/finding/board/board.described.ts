// The API description of the findings board.
import {z} from 'zod'
import {
  type ApiListDescription,
  apiDateSchema,
  badge,
  buildOptionalPathSchema,
  href,
  id,
  nullableText,
  opaqueObjects,
  pickListFields,
  sortAndCountQueryParams,
  text,
} from '#services/api'
import {findingsPath} from '../finding.ts'
import {boardQuickFilters, boardSortOrders, findingsBoardFilterStates} from './board.ts'

const late = z.boolean().describe('Its deadline has passed.')
const tort = z.looseObject({
  words: text.describe('Its next step, or that it is closed.'),
  money: nullableText.describe('The amount assessed and outstanding, in words; null if none is.'),
  late,
})

export const lists: Record<string, ApiListDescription> = {
  [findingsPath]: {
    summary: 'Issued findings: the open ones, unless a state is asked for',
    query: {
      what: z.enum(boardQuickFilters).describe('What they wait for.'),
      agency: id,
      severity: text.describe('As `severity.label` of an item.'),
      category: text.describe('As `category` of an item.'),
      state: z.enum(findingsBoardFilterStates),
      origin: z.enum(['own', 'others']).describe('Found by the audit unit, or by other bodies.'),
      order: z.enum(boardSortOrders),
      ...sortAndCountQueryParams,
    },
    item: {
      id,
      href,
      title: text.describe('What was found.'),
      agency: text.describe('The name of the audited agency.'),
      severity: badge.describe('How grave it is, in the office’s own words.'),
      category: nullableText.describe('Its category, in the office’s own words; null if none was chosen.'),
      badge,
      from: text.describe('The engagement, or the body that found it.'),
      letter: nullableText.describe('The letter in which another body reported it; else null.'),
      reply: badge.extend({late}).nullable().describe('The reply owed or last sent to that body; else null.'),
      tort: tort.nullable().describe('Its case of tort liability; null if the reader sees none.'),
      issuedOn: apiDateSchema.nullable().describe('When it was issued; null if that is not recorded.'),
      dueOn: apiDateSchema.nullable().describe('The deadline for correcting it; null without one.'),
      late: late.describe('It waits for the agency, and `dueOn` has passed.'),
      money: nullableText.describe('The damage and what was returned, in words; null without amounts.'),
      owed: nullableText.describe('The money that is still to be returned, in words; null if there is none.'),
      age: nullableText.describe('The days from issue until today or its closing, in words; null without `issuedOn`.'),
      left: nullableText.describe(
        'The days to or past `dueOn`, in words; null unless the agency has that deadline to meet.',
      ),
      percent: nullableText.describe('The progress reported, in words; null if none was.'),
      extension: nullableText.describe('A note while a request for more time waits; else null.'),
    },
    page: {
      ...pickListFields('total', 'pager', 'lead', 'filters', 'chips', 'clear', 'export', 'arrangement', 'counts'),
      scope: z.looseObject({}).nullable().describe('Whether closed findings are included, in words; else null.'),
      tiles: opaqueObjects.describe('Counts by what the findings wait for.'),
      quickFilters: opaqueObjects.describe('The tiles that count at least one finding.'),
      cards: opaqueObjects.describe('Charts, on the first page without filters.'),
      orders: opaqueObjects.describe('The ways to sort the list.'),
      print: href.describe('The path of the follow-up report.'),
      register: buildOptionalPathSchema('the form for a finding of another body'),
    },
  },
}
