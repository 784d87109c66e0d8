// Treats team memberships and scheduled days as ending on the auditor's last day in the unit, even if no one has ended
// them.
import type {Reader} from '#core'
import {isAfterLastServiceDay, type LastServiceDayLookup, loadLastServiceDayLookup} from '#modules/personnel'
import {holidayCalendar} from '#services/settings'
import {addDays} from '#thai'
import {type SlotPlacement, splitSlotPeriod} from '../../planning/schedule/slot.ts'
import type {DateSpan} from '../../planning/schedule/working-time.ts'

export const loadAuditorServiceEndLookup = (db: Reader, rows: readonly {officialId: string}[]) =>
  loadLastServiceDayLookup(
    db,
    rows.map(({officialId}) => officialId),
  )

/** Shortens or drops schedule slots so that none extends beyond its auditor's last day in the unit. */
export async function trimSlotsAtDeparture<S extends SlotPlacement>(
  db: Reader,
  unitId: string,
  slots: readonly S[],
  known?: LastServiceDayLookup,
): Promise<S[]> {
  const lastDayOf = known ?? (await loadAuditorServiceEndLookup(db, slots))
  const staffed: S[] = []
  for (const slot of slots) {
    const lastDay = lastDayOf(slot.officialId, unitId)
    if (lastDay === null || slot.toDay <= lastDay) staffed.push(slot)
    else if (slot.fromDay <= lastDay && slot.personDays > 1)
      staffed.push({...slot, ...splitSlotPeriod(slot, addDays(lastDay, 1), await holidayCalendar(db))[0]})
  }
  return staffed
}

/**
 * Returns, for each departing auditor, the dates from the departure to the end of the period. The search for free days
 * treats them as unavailable.
 */
export async function listPeriodsAfterDeparture(
  db: Reader,
  unitId: string,
  officialIds: readonly string[],
  {toDay}: DateSpan,
) {
  const lastDayOf = await loadLastServiceDayLookup(db, officialIds)
  return officialIds.flatMap((officialId) => {
    const lastDay = lastDayOf(officialId, unitId)
    return lastDay && isAfterLastServiceDay(lastDay, toDay) ? [{officialId, fromDay: addDays(lastDay, 1), toDay}] : []
  })
}
