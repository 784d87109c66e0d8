// The API descriptions of the lists of officials, positions and orders.
import {z} from 'zod'
import {
  type ApiListDescription,
  anyObjectSchema,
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
  year,
} from '#services/api'
import {officialsPath, personnelTypes} from './official/official.ts'
import {allStatusesFilterValue, inServiceStatusFilterValue, officialStatuses} from './official/official-status.ts'
import {orderFilterChoices, orderListSortOrders} from './order/list/list.ts'
import {ordersPath} from './order/order.ts'
import {positionOccupancyStatuses, positionsPath} from './position/position.ts'
import {positionFilterChoices, positionSortOrders} from './position/position-list.ts'

const q = text.describe('Words to look for.')
const unit = id.describe('A unit, with all that belongs to it.')
const ranks = {
  kind: z.enum(positionFilterChoices.kind),
  type: z.enum(positionFilterChoices.type),
  level: z.enum(positionFilterChoices.level),
}
const holder = z.looseObject({
  name: text.describe('The name, or a note that the reader may not see it.'),
  href: buildOptionalPathSchema('the personnel file'),
  elsewhere: nullableText.describe('Where the holder works, in words; null if in the unit of the position.'),
})

export const lists: Record<string, ApiListDescription> = {
  [officialsPath]: {
    summary: 'Officials, by name',
    query: {
      ...{q, unit, ...ranks},
      status: z.enum([...officialStatuses, inServiceStatusFilterValue, allStatusesFilterValue]),
      ...sortAndCountQueryParams,
      asOf: apiDateSchema.describe('The register as of this day, YYYY-MM-DD.'),
      knownOn: apiDateSchema.describe('As far as it was recorded on this past day, YYYY-MM-DD.'),
    },
    item: {
      id,
      href,
      name: text.describe('Title, first name and surname.'),
      position: nullableText.describe('The title of the position; null if none is recorded.'),
      level: nullableText.describe('The level, in Thai; null if none is recorded.'),
      positionNumber: nullableText.describe('The number of the position; null if none is recorded.'),
      unitId: id.nullable().describe('The unit, as the parameter `unit` takes it; null if none is known for the day.'),
      unit: text.describe('The name of that unit, or empty.'),
      personnelType: z
        .enum(personnelTypes)
        .nullable()
        .describe('The kind of employment; null if not known for the day.'),
      status: z.enum(officialStatuses).nullable().describe('At work, away or gone; null if not known for the day.'),
      absence: text.describe('The status, or nothing for those at work.'),
      cells: opaqueObjects.describe('Its values in `columns`.'),
    },
    page: {
      ...pickListFields('total', 'previous', 'pages', 'sentence', 'search', 'filters', 'chips', 'clear'),
      ...pickListFields('arrangement', 'counts'),
      pager: anyObjectSchema.nullable().describe('The links to other pages of a sorted list; else null.'),
      columns: opaqueObjects.describe(
        'The further columns that are shown, such as the column by which the list is sorted.',
      ),
      headSort: anyObjectSchema
        .nullable()
        .describe('Always null, because the list is in the order of names unless it is sorted.'),
      showsUsualColumns: z.boolean().describe('False if the reader has chosen other columns.'),
      notes: z.array(text).describe('Remarks on how the further columns are calculated.'),
      choose: buildOptionalPathSchema('the form that chooses columns and further filters'),
      quickFilters: opaqueObjects.describe('Links to the usual questions.'),
      saved: opaqueObjects.describe('The lists that the reader has saved.'),
      moment: anyObjectSchema.describe('The day of `asOf` and `knownOn`, and their form.'),
      chooseColumns: buildOptionalPathSchema('the same people with columns of one’s choice'),
      export: opaqueObjects.nullable().describe('The list as files; null if the reader may export none of it.'),
      can: anyObjectSchema.describe('Whether the reader may `create` officials, and `count` them in statistics.'),
    },
  },
  [positionsPath]: {
    summary: 'Positions with their holders',
    query: {
      q,
      unit,
      ministry: text,
      ...ranks,
      state: z.enum(positionOccupancyStatuses),
      order: z.enum(positionSortOrders),
      ...sortAndCountQueryParams,
    },
    item: {
      id,
      href,
      number: text.describe('Its number, unique within `kind` and `department`.'),
      title: text.describe('The title of the position.'),
      kind: ranks.kind.describe('The kind of employment.'),
      rank: text.describe('Its type and range of levels, in Thai; empty if it has none.'),
      unit: text.describe('The name of its unit.'),
      department: text.describe('The department to whose establishment it belongs.'),
      occupancy: z
        .enum(positionOccupancyStatuses)
        .describe('As of today. `frozen`: vacant, and not to be filled for now.'),
      badge,
      holders: z.array(holder).describe('Who holds it today.'),
      vacantSince: apiDateSchema
        .nullable()
        .describe('When it became vacant; null if it is occupied or no holder is known.'),
      vacant: nullableText.describe('`vacantSince` in words.'),
    },
    page: {
      ...pickListFields('total', 'pager', 'sentence', 'search', 'filters', 'chips', 'clear', 'tabs', 'export', 'add'),
      ...pickListFields('arrangement', 'counts'),
      quickFilters: opaqueObjects.describe('Links to the usual questions.'),
      upload: buildOptionalPathSchema('the import of positions'),
    },
  },
  [ordersPath]: {
    summary: 'Personnel orders, the newest first',
    query: {
      q,
      year,
      official: id.describe('Only orders that name this official.'),
      ...{
        kind: z.enum(orderFilterChoices.kind),
        state: z.enum(orderFilterChoices.state),
        origin: z.enum(orderFilterChoices.origin),
      },
      order: z.enum(orderListSortOrders),
      ...sortAndCountQueryParams,
    },
    item: {
      id,
      href,
      number: nullableText.describe('Such as 12/2570; null until it has one.'),
      subject: text.describe('What it is about.'),
      kind: text.describe('Its kind in words, not as the parameter `kind` takes it.'),
      issuer: text.describe('The province or other body that gives it.'),
      effectiveOn: apiDateSchema.describe('When it takes effect.'),
      people: z.int().describe('How many it names.'),
      badge,
    },
    page: {
      ...pickListFields('total', 'pager', 'lead', 'search', 'filters', 'chips', 'clear', 'tabs', 'export', 'add'),
      ...pickListFields('arrangement', 'counts'),
      appoint: buildOptionalPathSchema('the form that appoints a newcomer'),
      record: buildOptionalPathSchema('the form for an order that is already issued'),
    },
  },
}
