// Counts of a whole province, read for nobody in particular.
import type {Reader} from '#core'
import {idsOf} from '#lib'
import {addDays, type Day, fiscalYearStart} from '#thai'
import {timelines} from '../departure/departure.store.ts'
import {isOutOn} from '../departure/departure.ts'
import {standingOn} from '../official/moment/moment.store.ts'
import {leftService} from '../official/official-status.ts'
import {leaves, type OrderAction, orderActions} from '../order/order.ts'
import {isHeld} from '../position/position-list.store.ts'
import {type Span, spanOf, yearOfLeaving} from '../retirement/retirement-filter.ts'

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

/** Selects the lines of the orders that have taken effect and are not secret. */
const appliedLines = (db: Reader, provinceId: string) =>
  db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
    .where('personnelOrder.unitId', '=', provinceId)
    .where('personnelOrder.state', '=', 'applied')
    .where('personnelOrder.secret', '=', 0)

/**
 * Lists the officials who retired in a fiscal year, with a last day in service up to `lastDay`. Retirement follows from
 * age and needs no order of the province, so the date in the personnel file counts unless an order states the date.
 */
export async function listRetirees(db: Reader, provinceId: string, fiscalYear: number, lastDay: Day) {
  const {from, until} = spanOf(fiscalYear)
  const orders = appliedLines(db, provinceId).where('line.action', '=', 'retire').select('line.officialId')
  const lines = await orders.select('personnelOrder.effectiveOn').orderBy('personnelOrder.effectiveOn').execute()
  const orderedDays = new Map(lines.map(({officialId, effectiveOn}) => [officialId, effectiveOn]))
  const candidates = await db
    .selectFrom('official')
    .select(['id', 'personnelType', 'status', 'enteredOn', 'retiresOn'])
    .where('unitId', 'in', unitsOf(db, provinceId))
    .where((where) =>
      where.or([
        where.and([where('retiresOn', '>=', from), where('retiresOn', '<', until)]),
        where('id', 'in', orders.where('personnelOrder.effectiveOn', '>=', from)),
      ]),
    )
    .execute()
  const timelineFor = await timelines(db, idsOf(candidates), 'recorded')
  return candidates.filter(({id, status, enteredOn, retiresOn}) => {
    const leftOn = orderedDays.get(id) ?? retiresOn
    if (!leftOn || yearOfLeaving(leftOn) !== fiscalYear || leftOn > addDays(lastDay, 1)) return false
    const timeline = timelineFor(id)
    const hadLeft = timeline.statuses.length > 0 ? isOutOn(timeline, addDays(leftOn, -1)) : status === leftService
    return orderedDays.has(id) || (enteredOn < leftOn && !hadLeft)
  })
}

/** Counts the people of each kind of order in a fiscal year. A departure counts in the year of the last day in service. */
export async function countOrderedPeople(db: Reader, provinceId: string, fiscalYear: number) {
  const departures = orderActions.filter(leaves)
  const count = (operator: 'in' | 'not in', {from, until}: Span) =>
    appliedLines(db, provinceId)
      .select(['line.action', ({fn}) => fn.count<number>('line.officialId').distinct().as('count')])
      .where('line.action', operator, departures)
      .where('personnelOrder.effectiveOn', '>=', from)
      .where('personnelOrder.effectiveOn', '<', until)
      .groupBy('line.action')
      .execute()
  const rows = [
    ...(await count('in', spanOf(fiscalYear))),
    ...(await count('not in', {from: fiscalYearStart(fiscalYear), until: fiscalYearStart(fiscalYear + 1)})),
  ]
  return new Map<OrderAction, number>(rows.map((row) => [row.action, Number(row.count)]))
}
