// Reads from the register who heads which unit during a round, for the whole province at once.

import type {Reader} from '#core'
import {
  findDepartedOfficialIds,
  findDepartureDate,
  loadServicePeriods,
  loadServiceTimelines,
  mayHaveDirected,
  rankManagerialPosition,
  type ServicePeriod,
} from '#modules/personnel'
import {addDays, type Day} from '#thai'
import {type AppraisalHierarchy, calculateHeadTenures, type UnitHeadCandidate} from './superiors.ts'

type Period = {startsOn: Day; endsOn: Day}

/**
 * The rank of a unit appraiser assigned by HR. It exceeds the rank of any position, so that the assignment takes
 * precedence.
 */
const assignedAssessorRank = 100

/**
 * Loads the province's units with the head of each on every day of a period: the appraiser assigned by HR, or else the
 * post holder.
 */
export async function loadAppraisalHierarchy(db: Reader, unitId: string, period: Period): Promise<AppraisalHierarchy> {
  const units = await db
    .selectFrom('unit')
    .select(['id', 'reportsToId', 'kind'])
    .where('provinceId', '=', (of) =>
      of.selectFrom('unit as own').select('own.provinceId').where('own.id', '=', unitId),
    )
    .execute()
  const ids = units.map(({id}) => id)
  const legs = await loadServicePeriods(
    db,
    {personnelType: null, unitIds: ids, directing: true},
    period.startsOn,
    period.endsOn,
  )
  const named = await listAssignedAssessors(db, period)
  const claims = new Map<string, UnitHeadCandidate[]>()
  const claim = (unit: string, made: UnitHeadCandidate) => claims.set(unit, [...(claims.get(unit) ?? []), made])
  for (const [officialId, own] of legs) for (const leg of own) addHeadCandidate(leg, officialId, claim)
  const timelineOf = await loadServiceTimelines(
    db,
    named.map(({officialId}) => officialId),
    'recorded',
  )
  for (const {officialId, fromDay, toDay, ...unit} of named) {
    const day = findDepartureDate(timelineOf(officialId), {since: fromDay, awayFrom: unit})
    const [to = period.endsOn] = [toDay ?? [], day ? addDays(day, -1) : []].flat().sort()
    claim(unit.id, {officialId, from: fromDay, to, rank: assignedAssessorRank})
  }
  return {
    units: new Map(units.map((unit) => [unit.id, unit])),
    heads: new Map([...claims].map(([unit, of]) => [unit, calculateHeadTenures(of, period)])),
  }
}

/**
 * Loads who headed each unit during an appraisal period. For each head who has left by `day`, it also loads the
 * successor. Appraisals are scored after the period ends, when the original head may be gone.
 */
export async function loadHierarchyWithSuccessors(
  db: Reader,
  unitId: string,
  period: Period,
  day: Day,
): Promise<AppraisalHierarchy> {
  const hierarchy = await loadAppraisalHierarchy(db, unitId, period)
  const headIds = [...hierarchy.heads.values()].flat().map(({officialId}) => officialId)
  const gone = await findDepartedOfficialIds(db, headIds, day, {since: period.startsOn})
  if (gone.size === 0) return hierarchy
  const {heads} = await loadAppraisalHierarchy(db, unitId, {startsOn: day, endsOn: day})
  const successions = [...hierarchy.heads].map(([unit, spans]) => {
    const departed = spans.flatMap(({officialId, from}) => (gone.has(officialId) && from <= day ? officialId : []))
    return [unit, {departed, headId: heads.get(unit)?.[0]?.officialId ?? null}] as const
  })
  return {...hierarchy, successions: new Map(successions)}
}

/** Whether an official may have headed a unit in a period. This is much cheaper than loading the hierarchy. */
export const mayHaveHeadedUnit = async (db: Reader, officialId: string, period: Period): Promise<boolean> =>
  (await mayHaveDirected(db, officialId, period.startsOn, period.endsOn)) ||
  (await listAssignedAssessors(db, period)).some((assessor) => assessor.officialId === officialId)

function addHeadCandidate(
  leg: ServicePeriod,
  officialId: string,
  claim: (unitId: string, made: UnitHeadCandidate) => void,
): void {
  const rank = rankManagerialPosition(leg)
  if (rank > 0 && leg.works) claim(leg.unitId, {officialId, from: leg.from, to: leg.to, rank})
}

const listAssignedAssessors = (db: Reader, {startsOn, endsOn}: Period) =>
  db
    .selectFrom('unitAssessor')
    .innerJoin('unit', 'unit.id', 'unitAssessor.unitId')
    .select(['officialId', 'fromDay', 'toDay', 'unit.id', 'parentId', 'reportsToId'])
    .where('fromDay', '<=', endsOn)
    .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', startsOn)]))
    .execute()

/**
 * Returns the IDs of a unit and all units below it, except the units in `without`, which have their own round, and
 * their subunits.
 */
export function listRoundUnitIds({units}: AppraisalHierarchy, unitId: string, without: readonly string[]): string[] {
  const below = Map.groupBy(units.entries(), ([, {reportsToId}]) => reportsToId)
  const found: string[] = []
  const open = [unitId]
  for (let at = open.pop(); at !== undefined; at = open.pop()) {
    found.push(at)
    for (const [id] of below.get(at) ?? []) if (!without.includes(id) && !found.includes(id)) open.push(id)
  }
  return found
}
