// Divides an appraisal into segments (shares), one for each unit and appraiser. Each segment is weighted by the days
// worked in it.

import type {ServicePeriod} from '#modules/personnel'
import {addDays, type Day, daysBetween} from '#thai'
import {
  type AppraisalHierarchy,
  type AppraisalSuperior,
  listReportingLineUnits,
  listSuperiorsOnDate,
  listSuperiorsOrSuccessors,
} from './superiors.ts'

export type AppraisalSegment = {
  unitId: string
  startsOn: Day
  endsOn: Day
  days: number
  assessor: AppraisalSuperior | null
}

type PostingPeriod = Pick<ServicePeriod, 'from' | 'to' | 'unitId' | 'works'>

const isSameSuperior = (a: AppraisalSuperior | null, b: AppraisalSuperior | null) =>
  a?.officialId === b?.officialId && a?.office === b?.office

/**
 * Splits an official's appraisal period into segments, each with one unit and one appraiser, earliest first. `legs` are
 * the periods that the official spent in each unit. Days not worked are not counted.
 */
export function calculateAppraisalSegments(
  hierarchy: AppraisalHierarchy,
  officialId: string,
  legs: readonly PostingPeriod[],
): AppraisalSegment[] {
  const shares: AppraisalSegment[] = []
  for (const leg of legs)
    for (const {from, to} of splitAtHeadChanges(hierarchy, leg)) {
      const assessor = listSuperiorsOnDate(hierarchy, officialId, leg.unitId, from)[0] ?? null
      const days = leg.works ? daysBetween(from, to) + 1 : 0
      const last = shares.at(-1)
      if (last && last.unitId === leg.unitId && isSameSuperior(last.assessor, assessor)) {
        last.endsOn = to
        last.days += days
      } else shares.push({unitId: leg.unitId, startsOn: from, endsOn: to, days, assessor})
    }
  return shares
    .filter(({days}) => days > 0)
    .map((share) => ({
      ...share,
      assessor: listSuperiorsOrSuccessors(hierarchy, {officialId, unitId: share.unitId}, share.startsOn)[0] ?? null,
    }))
}

/** Splits a posting period at each date on which one of the superiors changed. */
function splitAtHeadChanges(hierarchy: AppraisalHierarchy, {from, to, unitId}: PostingPeriod): {from: Day; to: Day}[] {
  const changes = listReportingLineUnits(hierarchy, unitId).flatMap((unit) =>
    (hierarchy.heads.get(unit) ?? []).map((span) => span.from),
  )
  const days = [...new Set([from, ...changes.filter((day) => day > from && day <= to)])].sort()
  return days.map((day, at) => {
    const next = days[at + 1]
    return {from: day, to: next === undefined ? to : addDays(next, -1)}
  })
}
