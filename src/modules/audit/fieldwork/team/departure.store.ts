// Places on a team and scheduled days end with their auditor's last day in the unit, also when nobody has ended them.
import type {Reader} from '#core'
import {isGoneOn, type LastDayOf, lastDays} from '#modules/personnel'
import {holidayCalendar} from '#services/settings'
import {addDays} from '#thai'
import {type Placing, splitAt} from '../../planning/schedule/slot.ts'
import type {Span} from '../../planning/schedule/working-time.ts'

export const lastDaysOf = (db: Reader, rows: readonly {officialId: string}[]) =>
  lastDays(
    db,
    rows.map(({officialId}) => officialId),
  )

/** Slots without the days after their auditors have left. */
export async function staffedSlots<S extends Placing>(
  db: Reader,
  unitId: string,
  slots: readonly S[],
  known?: LastDayOf,
): Promise<S[]> {
  const lastDayOf = known ?? (await lastDaysOf(db, slots))
  const staffed: S[] = []
  for (const slot of slots) {
    const lastDay = lastDayOf(slot.officialId, unitId)
    if (lastDay === null || slot.toDay <= lastDay) staffed.push(slot)
    else if (slot.fromDay <= lastDay && slot.personDays > 1)
      staffed.push({...slot, ...splitAt(slot, addDays(lastDay, 1), await holidayCalendar(db))[0]})
  }
  return staffed
}

/** For the search for free days: the part of a period in which each of these auditors is gone. */
export async function daysGone(db: Reader, unitId: string, officialIds: readonly string[], {toDay}: Span) {
  const lastDayOf = await lastDays(db, officialIds)
  return officialIds.flatMap((officialId) => {
    const lastDay = lastDayOf(officialId, unitId)
    return lastDay && isGoneOn(lastDay, toDay) ? [{officialId, fromDay: addDays(lastDay, 1), toDay}] : []
  })
}
