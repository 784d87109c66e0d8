import type {Reader} from '#core'
import type {Day} from '#thai'
import {isDepartureAction, statusAfterOrderAction} from './order.ts'

/** Lists the departures, effective up to `until`, that have been ordered but not yet applied to the personnel files. */
export async function listPendingOrderedDepartures(db: Reader, until: Day) {
  const rows = await db
    .selectFrom('personnelOrder')
    .innerJoin('personnelOrderLine as line', 'line.orderId', 'personnelOrder.id')
    .select(['line.officialId', 'line.action', 'personnelOrder.effectiveOn'])
    .where('personnelOrder.state', '=', 'in-force')
    .where('personnelOrder.salaryRoundId', 'is', null)
    .where('personnelOrder.effectiveOn', '<=', until)
    .where('line.appliedAt', 'is', null)
    .orderBy('line.id')
    .execute()
  return rows.flatMap(({officialId, action, effectiveOn}) => {
    const status = statusAfterOrderAction[action]
    return status && isDepartureAction(action) ? [{officialId, validFrom: effectiveOn, status}] : []
  })
}
