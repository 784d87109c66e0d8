// Queries for province-wide staff statistics. They do not check permissions.

import type {Reader} from '#core'
import {pluckIds} from '#lib'
import {addDays, type Day, fiscalYearStart} from '#thai'
import {loadServiceTimelines} from '../departure/departure.store.ts'
import {isOutOfServiceOn} from '../departure/departure.ts'
import {applyPostingsOnDate} from '../official/moment/moment.store.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {listUnitStaff} from '../official/staff.store.ts'
import type {OrderAction} from '../order/order.ts'

const unitsOf = (db: Reader, provinceId: string) =>
  db.selectFrom('unit').select('id').where('provinceId', '=', provinceId)

/**
 * Loads the periods of service of the province's officials. An official who has reached the retirement date is treated
 * as retired, even if no departure is recorded.
 */
async function readService(db: Reader, provinceId: string) {
  const rows = await db
    .selectFrom('official')
    .select(['id', 'enteredOn', 'status', 'personnelType', 'retiresOn'])
    .where('unitId', 'in', unitsOf(db, provinceId))
    .execute()
  const timelineFor = await loadServiceTimelines(db, pluckIds(rows), 'expected')
  return rows.flatMap((row) => {
    const timeline = timelineFor(row.id)
    if (timeline.statuses.length === 0 && row.status === leftServiceStatus) return []
    const days = new Set([row.enteredOn, timeline.retiresOn, ...timeline.statuses.map(({day}) => day)])
    return {
      ...row,
      changeDays: [...days].filter((day) => day !== null),
      servesOn: (day: Day) => row.enteredOn <= day && !isOutOfServiceOn(timeline, day),
    }
  })
}

/** Lists the staff in service on a date, with their position and unit as of that date. */
export async function listProvinceStaffOnDate(db: Reader, provinceId: string, day: Day) {
  const staff = await listUnitStaff(db, pluckIds(await unitsOf(db, provinceId).execute()), day)
  const postings = staff.map((row) => ({
    ...row,
    status: '',
    positionId: null as string | null,
    positionType: null as string | null,
  }))
  return applyPostingsOnDate(db, postings, day)
}

/** Lists the positions that the province had on a date, and whether one of that date's `staff` held each. */
export async function listPositionOccupancy(
  db: Reader,
  provinceId: string,
  day: Day,
  staff: readonly {positionId: string | null}[],
) {
  const heldIds = new Set(staff.map(({positionId}) => positionId))
  const states = await db
    .selectFrom('positionState')
    .innerJoin('position', 'position.id', 'positionState.positionId')
    .select(['positionId', 'position.kind', 'abolished'])
    .where('position.unitId', 'in', unitsOf(db, provinceId))
    .where('supersededAt', 'is', null)
    .where((where) => where('validFrom', 'is', null).or('validFrom', '<=', day))
    .orderBy('validFrom')
    .orderBy('positionState.id')
    .execute()
  return [...new Map(states.map((state) => [state.positionId, state])).values()]
    .filter(({abolished}) => abolished === 0)
    .map(({positionId, kind}) => ({kind, isHeld: heldIds.has(positionId)}))
}

/** Selects the entries of non-secret orders that take effect on or after `from`. */
const selectOrderLines = (db: Reader, provinceId: string, from: Day) =>
  db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
    .where('personnelOrder.unitId', '=', provinceId)
    .where('personnelOrder.secret', '=', 0)
    .where('personnelOrder.effectiveOn', '>=', from)

/**
 * The causes of joining that the staff balance lists by name. All other causes of joining or leaving are combined,
 * because a small count of dismissals or failed probations would identify a person.
 */
export const reportedJoiningReasons: OrderAction[] = ['instate', 'move-in']
export const reportedDepartureCauses: OrderAction[] = ['retire', 'resign', 'move-out']

export type StaffMovement = {id: string; personnelType: string; action: OrderAction | null}
export type StaffTurnover = Awaited<ReturnType<typeof readStaffTurnover>>

/**
 * Lists the staff who joined or left the province from the start of a fiscal year to the end of `lastDay`. A departure
 * is dated on the last day in service. The people are taken from service histories, and personnel orders supply only
 * the reason, so opening staff plus joiners minus leavers always equals closing staff.
 */
export async function readStaffTurnover(db: Reader, provinceId: string, fiscalYear: number, lastDay: Day) {
  const from = fiscalYearStart(fiscalYear)
  const people = await readService(db, provinceId)
  const lines = await selectOrderLines(db, provinceId, from)
    .select(['line.officialId', 'line.action', 'personnelOrder.effectiveOn'])
    .where('personnelOrder.state', 'in', ['applied', 'in-force'])
    .where('line.action', 'in', [...reportedJoiningReasons, ...reportedDepartureCauses])
    .execute()
  const linesByOfficial = Map.groupBy(lines, ({officialId}) => officialId)
  const findAction = (id: string, day: Day, actions: OrderAction[]) =>
    linesByOfficial.get(id)?.find(({action, effectiveOn}) => effectiveOn === day && actions.includes(action))?.action ??
    null
  const isInPeriod = (day: Day) => from <= day && day <= lastDay
  const entries: StaffMovement[] = []
  const departures: StaffMovement[] = []
  for (const {id, personnelType, enteredOn, retiresOn, changeDays, servesOn} of people)
    for (const day of changeDays) {
      const dayBefore = addDays(day, -1)
      if (isInPeriod(day) && servesOn(day) && !servesOn(dayBefore))
        entries.push({id, personnelType, action: findAction(id, day, reportedJoiningReasons)})
      if (isInPeriod(dayBefore) && servesOn(dayBefore) && !servesOn(day)) {
        const hasReachedAge = retiresOn && enteredOn < retiresOn && retiresOn <= day
        departures.push({
          id,
          personnelType,
          action: findAction(id, day, reportedDepartureCauses) ?? (hasReachedAge ? 'retire' : null),
        })
      }
    }
  function countStaff(day: Day) {
    const serving = people.filter(({servesOn}) => servesOn(day))
    const nextDay = addDays(day, 1)
    return {day, serving: serving.length, remaining: serving.filter(({servesOn}) => servesOn(nextDay)).length}
  }
  return {opening: countStaff(addDays(from, -1)), entries, departures, closing: countStaff(lastDay)}
}

/** Counts, for each order action, the people whose order took effect in a fiscal year. */
export async function countPeopleByOrderAction(db: Reader, provinceId: string, fiscalYear: number) {
  const rows = await selectOrderLines(db, provinceId, fiscalYearStart(fiscalYear))
    .select(['line.action', ({fn}) => fn.count<number>('line.officialId').distinct().as('count')])
    .where('personnelOrder.state', '=', 'applied')
    .where('personnelOrder.effectiveOn', '<', fiscalYearStart(fiscalYear + 1))
    .groupBy('line.action')
    .execute()
  return new Map<OrderAction, number>(rows.map((row) => [row.action, Number(row.count)]))
}
