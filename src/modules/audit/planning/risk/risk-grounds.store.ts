// Loads the background that an auditor sees when scoring an area: its audit history, its last scores and the suggested
// scores.
import type {Reader} from '#core'
import type {AuditableTable, RiskOpinionTable} from '../../tables.ts'
import {basesOf} from '../plan/planning-basis.store.ts'
import {basisFor, type FactorKey, factorKeys} from '../plan/planning-basis.ts'
import {lineageOf, sameness} from '../universe/auditable.ts'
import {readTrackRecords} from '../universe/track-record.store.ts'
import type {Known, TrackRecord} from '../universe/track-record.ts'
import {opinionsOfAll} from './risk-assessment.store.ts'
import {scoresOf} from './risk-assessment.ts'
import {type Suggestion, sizesAmong, suggestionOf} from './risk-suggestion.ts'


/** The latest score that auditors gave an auditable area. `id` is the area's row in that fiscal year. */
type LastScore = {id: string; fiscalYear: number; risk: number}

/**
 * Returns a function that finds an auditable area's latest score before `year`. A score on a different scale is not
 * comparable and is ignored.
 */
export async function lastScores(
  db: Reader,
  unitId: string,
  year: number,
): Promise<(thing: Known) => LastScore | null> {
  const bases = await basesOf(db, unitId)
  const scaleOf = (of: number) => basisFor(bases, unitId, of).scale
  const rows = await db
    .selectFrom('auditable')
    .select(['id', 'originId', 'agencyId', 'kind', 'name', 'fiscalYear', 'risk'])
    .where('unitId', '=', unitId)
    .where('fiscalYear', '<', year)
    .where('assessors', '>', 0)
    .orderBy('fiscalYear')
    .execute()
  const copied = new Map(rows.map((row) => [lineageOf(row), row]))
  const named = new Map(rows.map((row) => [sameness(row), row]))
  return (thing) => {
    const one = copied.get(lineageOf(thing))
    const other = named.get(sameness(thing))
    const last = (other?.fiscalYear ?? 0) > (one?.fiscalYear ?? 0) ? other : one
    if (!last || last.risk === null || scaleOf(last.fiscalYear) !== scaleOf(year)) return null
    return {id: last.id, fiscalYear: last.fiscalYear, risk: last.risk}
  }
}

export type Grounded = {
  thing: AuditableTable
  track: TrackRecord
  last: (LastScore & {opinions: RiskOpinionTable[]; means: Record<FactorKey, number> | null}) | null
  suggested: Suggestion
}

type Year = {unitId: string; fiscalYear: number; scale: number; things: readonly AuditableTable[]}

/** Loads the audit history, last scores and suggested scores of the given areas, with a constant number of queries. */
export async function groundsOf(db: Reader, year: Year, some: readonly AuditableTable[]): Promise<Grounded[]> {
  const {unitId, fiscalYear, scale, things} = year
  const trackOf = await readTrackRecords(db, unitId)
  const lastOf = await lastScores(db, unitId, fiscalYear)
  const earlier = await opinionsOfAll(
    db,
    some.flatMap((thing) => lastOf(thing)?.id ?? []),
  )
  const sizeOf = sizesAmong(things.map(({budget}) => budget))
  return some.map((thing) => {
    const track = trackOf(thing)
    const score = lastOf(thing)
    const opinions = earlier.get(score?.id ?? '') ?? []
    const means = meansOf(opinions)
    const suggested = suggestionOf({fiscalYear, scale, track, size: sizeOf(thing.budget), last: means})
    return {thing, track, last: score && {...score, opinions, means}, suggested}
  })
}

function meansOf(opinions: readonly RiskOpinionTable[]): Record<FactorKey, number> | null {
  if (opinions.length === 0) return null
  const all = opinions.map(scoresOf)
  const mean = (key: FactorKey) => all.reduce((sum, scores) => sum + scores[key], 0) / all.length
  return Object.fromEntries(factorKeys.map((key) => [key, mean(key)])) as Record<FactorKey, number>
}
