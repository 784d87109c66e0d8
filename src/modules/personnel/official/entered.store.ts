// Leaves the officials whose entry date is still to come out of today's lists and counts. Usually there are none, and
// the queries then stay as they are.
import {cached, type Reader} from '#core'
import type {Day} from '#thai'
import {currentOfficialsView, loadOfficialCounts} from './search/index.ts'
import {listFutureEntrants} from './staff.store.ts'

export const loadEnteredOfficialCounts = cached(async (db: Reader, today: Day) => {
  const counts = await loadOfficialCounts(db)
  const entrants = await listFutureEntrants(db, today)
  const byUnit = new Map(counts.byUnit)
  for (const entrant of entrants)
    byUnit.set(entrant.unitId, [...(byUnit.get(entrant.unitId) ?? []), {...entrant, officials: -1}])
  return {byUnit, total: counts.total - entrants.length}
})

export async function loadEnteredOfficialsView(db: Reader, today: Day): Promise<typeof currentOfficialsView> {
  if ((await listFutureEntrants(db, today)).length === 0) return currentOfficialsView
  const text = 'official.id not in (select entrant.id from official entrant where entrant.entered_on > ?)'
  return {...currentOfficialsView, where: {text, values: [today], leads: false}}
}
