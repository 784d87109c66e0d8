// The lists of officials, posts and orders, as programs are told of them.
import {z} from 'zod'
import {badge, type DescribedList, day, href, id, maybeText, text, year} from '#services/api'
import {officialsPath, personnelTypes} from './official/official.ts'
import {officialStatuses} from './official/official-status.ts'
import {choices as ofOrders, orderings} from './order/list/list.ts'
import {ordersPath} from './order/order.ts'
import {occupancies, positionsPath} from './position/position.ts'
import {choices as ofPosts, orders} from './position/position-list.ts'

const q = text.describe('Words to look for.')
const unit = id.describe('A unit, with all that belongs to it.')
const ranks = {kind: z.enum(ofPosts.kind), type: z.enum(ofPosts.type), level: z.enum(ofPosts.level)}

export const lists: Record<string, DescribedList> = {
  [officialsPath]: {
    summary: 'Officials, by name',
    query: {
      ...{q, unit, ...ranks},
      status: z.enum(officialStatuses),
      asOf: day.describe('The register as of this day, YYYY-MM-DD.'),
      knownOn: day.describe('As far as it was recorded on this past day, YYYY-MM-DD.'),
    },
    item: {
      ...{id, href, name: text, position: maybeText, level: maybeText, positionNumber: maybeText},
      unitId: id.nullable(),
      unit: text,
      personnelType: z.enum(personnelTypes).nullable(),
      status: z.enum(officialStatuses).nullable(),
      absence: text.describe('The status, or nothing for those at work.'),
    },
  },
  [positionsPath]: {
    summary: 'Positions with their holders',
    query: {q, unit, ministry: text, ...ranks, state: z.enum(occupancies), order: z.enum(orders)},
    item: {
      ...{id, href, number: text, title: text, kind: ranks.kind, rank: text, unit: text, department: maybeText},
      occupancy: z.enum(occupancies),
      badge,
      holders: z.array(z.looseObject({name: text, href: href.nullable(), elsewhere: maybeText})),
      vacantSince: day.nullable(),
      vacant: maybeText,
    },
  },
  [ordersPath]: {
    summary: 'Personnel orders, the newest first',
    query: {
      q,
      year,
      official: id.describe('Only orders that name this official.'),
      ...{kind: z.enum(ofOrders.kind), state: z.enum(ofOrders.state), origin: z.enum(ofOrders.origin)},
      order: z.enum(orderings),
    },
    item: {
      ...{id, href, number: maybeText, subject: text, kind: text.describe('In words.'), issuer: text},
      effectiveOn: day,
      people: z.int().describe('How many it names.'),
      badge,
    },
  },
}
