// What a half-year holds for the salary increase, from the totals that were sent or else from the records.
import {inBatches, type Reader} from '#core'
import editions from '#rules/parameters/leave-against-increase.json' with {type: 'json'}
import {holidayCalendar} from '#services/settings'
import {addDays, type Calendar, type Day} from '#thai'
import {directoryOn} from '../unit/unit-directory.ts'
import {daysCounted, isCountable, type Period, runsOf, sumOfDays} from './days.ts'
import type {LeaveTable, LeaveTotalTable} from './tables.ts'

/** What an official's half-year holds for the salary increase. null: not recorded. */
export type HalfYearLeave = {
  /** Counted against the increase; halves are possible. */
  leaveDays: number | null
  leaveTimes: number | null
  lateTimes: number | null
  unexcusedDays: number | null
  /** Calendar days of study, training or following a spouse, which are not service at work; 0 if none is recorded. */
  daysAway: number
}

function fromRecords(leaves: readonly LeaveTable[], calendar: Calendar, {from, to}: Period) {
  const law = editions.findLast((edition) => edition.from <= from) ?? editions[0]!
  const since = (leave: LeaveTable, day: Day) => daysCounted(leave, calendar, {from: day > from ? day : from, to})
  let longIllness = 0
  function against(leave: LeaveTable): number {
    const {kind, fromDay, unpaidFrom} = leave
    if (kind === 'maternity') return since(leave, addDays(fromDay, law.maternityDays))
    if (law.countedWhenUnpaid.includes(kind)) return unpaidFrom ? since(leave, unpaidFrom) : 0
    if (kind !== 'long-illness') return law.counted.includes(kind) ? since(leave, from) : 0
    longIllness += since(leave, from)
    return Math.min(since(leave, from), Math.max(0, longIllness - law.longIllnessDays))
  }
  const counted = leaves.map((leave) => ({...leave, days: against(leave)})).filter(({days}) => days > 0)
  const away = leaves.filter(({kind}) => law.notAtWork.includes(kind))
  return {
    isCountable: counted.every((leave) => isCountable(leave, calendar)),
    days: counted.reduce((sum, {days}) => sum + days, 0),
    times: runsOf(counted, calendar).length,
    away: sumOfDays(away, calendar, {from, to}),
  }
}

export const daysOf = (halves: number | null = null): number | null => (halves === null ? null : halves / 2)

/** The agencies that have stated that their record of this half-year is complete. */
export const statementsOf = (db: Reader, halfYearFrom: Day) =>
  db.selectFrom('leaveStatement').selectAll().where('halfYearFrom', '=', halfYearFrom).orderBy('id').execute()

/** Two queries for 2,000 officials, and three more. Every id asked for is in the map. It checks no permission. */
export async function leaveInHalfYear(
  db: Reader,
  officials: readonly {id: string; unitId: string}[],
  halfYear: Period,
): Promise<Map<string, HalfYearLeave>> {
  const calendar = await holidayCalendar(db)
  const directory = await directoryOn(db)
  const complete = new Set((await statementsOf(db, halfYear.from)).map(({unitId}) => unitId))
  const leaves = new Map<string, LeaveTable[]>()
  const totals = new Map<string, LeaveTotalTable>()
  async function read(ids: string[]) {
    const approved = db.selectFrom('officialLeave').selectAll().where('state', '=', 'approved')
    const within = approved.where('fromDay', '<=', halfYear.to).where('toDay', '>=', halfYear.from)
    for (const row of await within.where('officialId', 'in', ids).orderBy('fromDay').execute())
      leaves.getOrInsert(row.officialId, []).push(row)
    const sent = db.selectFrom('officialLeaveTotal').selectAll().where('halfYearFrom', '=', halfYear.from)
    for (const row of await sent.where('officialId', 'in', ids).execute()) totals.set(row.officialId, row)
  }
  const ids = officials.map(({id}) => id)
  await inBatches(ids, read, 2000)

  function halfYearOf({id, unitId}: (typeof officials)[number]): HalfYearLeave {
    const total = totals.get(id)
    const own = fromRecords(leaves.get(id) ?? [], calendar, halfYear)
    const isComplete = complete.has(directory.get(unitId)?.officeId ?? unitId)
    const isKnown = (isComplete || leaves.has(id)) && own.isCountable
    return {
      leaveDays: daysOf(total?.leaveHalves) ?? (isKnown ? own.days : null),
      leaveTimes: total?.leaveTimes ?? (isKnown ? own.times : null),
      lateTimes: total?.lateTimes ?? (isComplete ? 0 : null),
      unexcusedDays: daysOf(total?.unexcusedHalves) ?? (isComplete ? 0 : null),
      daysAway: total?.daysAway ?? own.away,
    }
  }
  return new Map(officials.map((official) => [official.id, halfYearOf(official)]))
}
