// Reads from the register who heads which unit during a round, for the whole province at once.

import type {Reader} from '#core'
import {departedAmong, departureDay, directingRank, type Leg, legsBetween, timelines} from '#modules/personnel'
import {addDays, type Day} from '#thai'
import {type AssessingHouse, type Claim, headSpans} from './superiors.ts'

type Period = {startsOn: Day; endsOn: Day}

/**
 * The rank of a unit appraiser assigned by HR. It exceeds the rank of any position, so that the assignment takes
 * precedence.
 */
const namedRank = 100

/**
 * Loads the province's units with the head of each on every day of a period: the appraiser assigned by HR, or else the
 * post holder.
 */
export async function houseDuring(db: Reader, unitId: string, period: Period): Promise<AssessingHouse> {
  const units = await db
    .selectFrom('unit')
    .select(['id', 'reportsToId', 'kind'])
    .where('provinceId', '=', (of) =>
      of.selectFrom('unit as own').select('own.provinceId').where('own.id', '=', unitId),
    )
    .execute()
  const ids = units.map(({id}) => id)
  const legs = await legsBetween(
    db,
    {personnelType: null, unitIds: ids, directing: true},
    period.startsOn,
    period.endsOn,
  )
  const named = await namedDuring(db, period)
  const claims = new Map<string, Claim[]>()
  const claim = (unit: string, made: Claim) => claims.set(unit, [...(claims.get(unit) ?? []), made])
  for (const [officialId, own] of legs) for (const leg of own) claimOf(leg, officialId, claim)
  const timelineOf = await timelines(
    db,
    named.map(({officialId}) => officialId),
    'recorded',
  )
  for (const {officialId, fromDay, toDay, ...unit} of named) {
    const day = departureDay(timelineOf(officialId), {since: fromDay, awayFrom: unit})
    const [to = period.endsOn] = [toDay ?? [], day ? addDays(day, -1) : []].flat().sort()
    claim(unit.id, {officialId, from: fromDay, to, rank: namedRank})
  }
  return {
    units: new Map(units.map((unit) => [unit.id, unit])),
    heads: new Map([...claims].map(([unit, of]) => [unit, headSpans(of, period)])),
  }
}

/**
 * Loads the appraisal hierarchy of a period, plus the successors of heads who have left by `day`. Successors are needed
 * because a round is scored after it ends.
 */
export async function houseAsOf(db: Reader, unitId: string, period: Period, day: Day): Promise<AssessingHouse> {
  const house = await houseDuring(db, unitId, period)
  const headIds = [...house.heads.values()].flat().map(({officialId}) => officialId)
  const gone = await departedAmong(db, headIds, day, {since: period.startsOn})
  if (gone.size === 0) return house
  const {heads} = await houseDuring(db, unitId, {startsOn: day, endsOn: day})
  const successions = [...house.heads].map(([unit, spans]) => {
    const departed = spans.flatMap(({officialId, from}) => (gone.has(officialId) && from <= day ? officialId : []))
    return [unit, {departed, headId: heads.get(unit)?.[0]?.officialId ?? null}] as const
  })
  return {...house, successions: new Map(successions)}
}

function claimOf(leg: Leg, officialId: string, claim: (unitId: string, made: Claim) => void): void {
  const rank = directingRank(leg)
  if (rank > 0 && leg.works) claim(leg.unitId, {officialId, from: leg.from, to: leg.to, rank})
}

const namedDuring = (db: Reader, {startsOn, endsOn}: Period) =>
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
export function unitsUnder({units}: AssessingHouse, unitId: string, without: readonly string[]): string[] {
  const below = Map.groupBy(units.entries(), ([, {reportsToId}]) => reportsToId)
  const found: string[] = []
  const open = [unitId]
  for (let at = open.pop(); at !== undefined; at = open.pop()) {
    found.push(at)
    for (const [id] of below.get(at) ?? []) if (!without.includes(id) && !found.includes(id)) open.push(id)
  }
  return found
}
