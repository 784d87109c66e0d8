// Loads the background that an auditor sees when scoring an area: its audit history, its last scores and the suggested
// scores.
import type {Reader} from '#core'
import type {AuditableTable, RiskOpinionTable} from '../../tables.ts'
import {listPlanningBases} from '../plan/planning-basis.store.ts'
import {pickPlanningBasis, type RiskFactorKey, riskFactorKeys} from '../plan/planning-basis.ts'
import {auditableIdentityKey, auditableLineageId} from '../universe/auditable.ts'
import {loadAuditHistoryLookup} from '../universe/track-record.store.ts'
import type {AuditableAreaAuditHistory, AuditableIdentity} from '../universe/track-record.ts'
import {loadRiskOpinionsByArea} from './risk-assessment.store.ts'
import {parseRiskScores} from './risk-assessment.ts'
import {buildBudgetRanker, type SuggestedRiskScores, suggestRiskScores} from './risk-suggestion.ts'

/** The latest score that auditors gave an auditable area. `id` is the area's row in that fiscal year. */
type LastScore = {id: string; fiscalYear: number; risk: number}

/**
 * Returns a function that finds an auditable area's latest score before `year`. A score on a different scale is not
 * comparable and is ignored.
 */
export async function loadPreviousRiskScoreLookup(
  db: Reader,
  unitId: string,
  year: number,
): Promise<(thing: AuditableIdentity) => LastScore | null> {
  const bases = await listPlanningBases(db, unitId)
  const scaleOf = (of: number) => pickPlanningBasis(bases, unitId, of).scale
  const rows = await db
    .selectFrom('auditable')
    .select(['id', 'originId', 'agencyId', 'kind', 'name', 'fiscalYear', 'risk'])
    .where('unitId', '=', unitId)
    .where('fiscalYear', '<', year)
    .where('assessors', '>', 0)
    .orderBy('fiscalYear')
    .execute()
  const copied = new Map(rows.map((row) => [auditableLineageId(row), row]))
  const named = new Map(rows.map((row) => [auditableIdentityKey(row), row]))
  return (thing) => {
    const one = copied.get(auditableLineageId(thing))
    const other = named.get(auditableIdentityKey(thing))
    const last = (other?.fiscalYear ?? 0) > (one?.fiscalYear ?? 0) ? other : one
    if (!last || last.risk === null || scaleOf(last.fiscalYear) !== scaleOf(year)) return null
    return {id: last.id, fiscalYear: last.fiscalYear, risk: last.risk}
  }
}

export type RiskScoringContext = {
  thing: AuditableTable
  track: AuditableAreaAuditHistory
  last: (LastScore & {opinions: RiskOpinionTable[]; means: Record<RiskFactorKey, number> | null}) | null
  suggested: SuggestedRiskScores
}

type Year = {unitId: string; fiscalYear: number; scale: number; things: readonly AuditableTable[]}

/** Loads the audit history, last scores and suggested scores of the given areas, with a constant number of queries. */
export async function loadRiskScoringContexts(
  db: Reader,
  year: Year,
  some: readonly AuditableTable[],
): Promise<RiskScoringContext[]> {
  const {unitId, fiscalYear, scale, things} = year
  const trackOf = await loadAuditHistoryLookup(db, unitId)
  const lastOf = await loadPreviousRiskScoreLookup(db, unitId, fiscalYear)
  const earlier = await loadRiskOpinionsByArea(
    db,
    some.flatMap((thing) => lastOf(thing)?.id ?? []),
  )
  const sizeOf = buildBudgetRanker(things.map(({budget}) => budget))
  return some.map((thing) => {
    const track = trackOf(thing)
    const score = lastOf(thing)
    const opinions = earlier.get(score?.id ?? '') ?? []
    const means = meanScoresByFactor(opinions)
    const suggested = suggestRiskScores({fiscalYear, scale, track, size: sizeOf(thing.budget), last: means})
    return {thing, track, last: score && {...score, opinions, means}, suggested}
  })
}

function meanScoresByFactor(opinions: readonly RiskOpinionTable[]): Record<RiskFactorKey, number> | null {
  if (opinions.length === 0) return null
  const all = opinions.map(parseRiskScores)
  const mean = (key: RiskFactorKey) => all.reduce((sum, scores) => sum + scores[key], 0) / all.length
  return Object.fromEntries(riskFactorKeys.map((key) => [key, mean(key)])) as Record<RiskFactorKey, number>
}
