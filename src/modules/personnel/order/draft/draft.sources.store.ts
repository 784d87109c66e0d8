import type {Reader} from '#core'
import {unissuedOrderStates} from '../order.ts'

/** Lists the entries of the drafts that HR words itself. A recorded order says what its paper says. */
export const listOwnDraftLines = (db: Reader) =>
  db
    .selectFrom('personnelOrderLine')
    .innerJoin('personnelOrder as draft', 'draft.id', 'personnelOrderLine.orderId')
    .selectAll('personnelOrderLine')
    .where('draft.state', '=', 'draft')
    .where('draft.origin', '=', 'own')
    .where('draft.salaryRoundId', 'is', null)
    .execute()

export const listUnissuedOwnOrders = (db: Reader) =>
  db
    .selectFrom('personnelOrder')
    .selectAll()
    .where('state', 'in', unissuedOrderStates)
    .where((where) => where('origin', '=', 'own').or('resolutionId', 'is not', null))
    .execute()
