// What an auditor has before him when he scores: the track record, the last scores, and what they suggest.
import type {Reader} from '#core'
import type {AuditableTable, RiskOpinionTable} from '../../tables.ts'
import {type FactorKey, factorKeys} from '../plan/planning-basis.ts'
import {readTrackRecords} from '../universe/track-record.store.ts'
import type {TrackRecord} from '../universe/track-record.ts'
import {type LastScore, lastScores} from './last-score.store.ts'
import {opinionsOfAll} from './risk-assessment.store.ts'
import {scoresOf} from './risk-assessment.ts'
import {type Suggestion, sizesAmong, suggestionOf} from './risk-suggestion.ts'

export type Grounded = {
  thing: AuditableTable
  track: TrackRecord
  last: (LastScore & {opinions: RiskOpinionTable[]; means: Record<FactorKey, number> | null}) | null
  suggested: Suggestion
}

type Year = {unitId: string; fiscalYear: number; scale: number; things: readonly AuditableTable[]}

/** For some things of a year, with the same few queries however many they are. */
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
