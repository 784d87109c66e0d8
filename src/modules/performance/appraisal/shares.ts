// Divides an appraisal into segments (shares), one for each unit and appraiser. Each segment is weighted by the days
// worked in it.

import type {Leg} from '#modules/personnel'
import {addDays, type Day, daysBetween} from '#thai'
import {type AssessingHouse, type Superior, superiorsInOffice, superiorsOn, unitsAbove} from './superiors.ts'

export type Share = {unitId: string; startsOn: Day; endsOn: Day; days: number; assessor: Superior | null}

type Worked = Pick<Leg, 'from' | 'to' | 'unitId' | 'works'>

const isSame = (a: Superior | null, b: Superior | null) => a?.officialId === b?.officialId && a?.office === b?.office

/**
 * Calculates an official's appraisal segments from their posting periods (`legs`), earliest first. Days not worked are
 * not counted.
 */
export function sharesOf(house: AssessingHouse, officialId: string, legs: readonly Worked[]): Share[] {
  const shares: Share[] = []
  for (const leg of legs)
    for (const {from, to} of piecesOf(house, leg)) {
      const assessor = superiorsOn(house, officialId, leg.unitId, from)[0] ?? null
      const days = leg.works ? daysBetween(from, to) + 1 : 0
      const last = shares.at(-1)
      if (last && last.unitId === leg.unitId && isSame(last.assessor, assessor)) {
        last.endsOn = to
        last.days += days
      } else shares.push({unitId: leg.unitId, startsOn: from, endsOn: to, days, assessor})
    }
  return shares
    .filter(({days}) => days > 0)
    .map((share) => ({
      ...share,
      assessor: superiorsInOffice(house, {officialId, unitId: share.unitId}, share.startsOn)[0] ?? null,
    }))
}

/** Splits a posting period at each date on which one of the superiors changed. */
function piecesOf(house: AssessingHouse, {from, to, unitId}: Worked): {from: Day; to: Day}[] {
  const changes = unitsAbove(house, unitId).flatMap((unit) => (house.heads.get(unit) ?? []).map((span) => span.from))
  const days = [...new Set([from, ...changes.filter((day) => day > from && day <= to)])].sort()
  return days.map((day, at) => {
    const next = days[at + 1]
    return {from: day, to: next === undefined ? to : addDays(next, -1)}
  })
}
