// What the law needs to know about an official in an order, besides what the order does. Some of it may be known only
// later.
import {z} from 'zod'
import {answer, optionalChoice} from '#web/fields'
import {appointmentFacts, resignationFacts} from '../line/line.ts'
import {appoints, orderPowers, resigns} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'

export type FactsKind = 'appointment' | 'resignation'

/** Which facts are needed to judge a line; null if rules do not judge it. */
export const askedOf = ({action}: Pick<OrderLineTable, 'action'>): FactsKind | null =>
  appoints.includes(action) ? 'appointment' : resigns.includes(action) ? 'resignation' : null

const version = z.coerce.number().int().catch(0)
const ofOrder = {delegationCited: answer()}

/** For the province's own orders it is clear whose power they use, so the form asks only about others. */
export const lineFactsForm = (asked: FactsKind, {origin}: Pick<OrderTable, 'origin'>): z.ZodType<LineFacts> =>
  (asked === 'resignation'
    ? z.object({version, ...resignationFacts})
    : z.object({
        version,
        ...appointmentFacts,
        ...ofOrder,
        ...(origin === 'recorded' ? {orderedBy: optionalChoice(orderPowers)} : {}),
      })) as unknown as z.ZodType<LineFacts>

type Of<Fields extends Record<string, z.ZodType>> = {[field in keyof Fields]?: z.output<Fields[field]>}

export type LineFacts = {version: number; orderedBy?: (typeof orderPowers)[number] | null} & Of<
  typeof appointmentFacts & typeof resignationFacts & typeof ofOrder
>
