// Counts of a whole province, read for nobody in particular.
import type {Reader} from '#core'
import type {Day} from '#thai'
import {standingOn} from '../official/moment/moment.store.ts'
import {leftService} from '../official/official-status.ts'
import type {OrderAction} from '../order/order.ts'
import {isHeld} from '../position/position-list.store.ts'

const unitsOf = (db: Reader, provinceId: string) =>
  db.selectFrom('unit').select('id').where('provinceId', '=', provinceId)

/** Those in service on a day, as they stood then. */
export async function staffOn(db: Reader, provinceId: string, day: Day, today: Day) {
  const rows = await db
    .selectFrom('official')
    .select(['id', 'enteredOn', 'status', 'unitId', 'personnelType', 'positionType', 'retiresOn'])
    .where('unitId', 'in', unitsOf(db, provinceId))
    .execute()
  const standing = day < today ? await standingOn(db, rows, day) : rows.filter(({enteredOn}) => enteredOn <= day)
  return standing.filter(({status}) => status !== leftService)
}

export const postsOf = (db: Reader, provinceId: string) =>
  db
    .selectFrom('position')
    .select(['kind', (where) => where.case().when(isHeld(where)).then(1).else(0).end().as('held')])
    .where('abolishedOn', 'is', null)
    .where('unitId', 'in', unitsOf(db, provinceId))
    .execute()

/** How many people the orders that are not secret moved, by what they did. */
export async function movedBetween(db: Reader, provinceId: string, from: Day, until: Day) {
  const rows = await db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
    .select(['line.action', ({fn}) => fn.count<number>('line.officialId').distinct().as('count')])
    .where('personnelOrder.unitId', '=', provinceId)
    .where('personnelOrder.state', '=', 'applied')
    .where('personnelOrder.secret', '=', 0)
    .where('personnelOrder.effectiveOn', '>=', from)
    .where('personnelOrder.effectiveOn', '<=', until)
    .groupBy('line.action')
    .execute()
  return new Map<OrderAction, number>(rows.map(({action, count}) => [action, Number(count)]))
}
