// Calculates how ready the audit unit is for a quality assessment, from its records on a given date. Each audit
// standard gets its own result. Works with any edition of the standards.

import {sumCounts} from '#lib'
import {isEvidenceValidOn} from '../evidence/evidence.ts'
import type {StandardEvidenceTable} from '../evidence/tables.ts'
import {requireStandardsEdition, type Standard, type StandardsEdition} from '../standard/standard.ts'
import type {ConformanceCheckInput, ConformanceCheckResult} from './collector.ts'
import {
  type ConformanceCheckName,
  conformanceCheckNamesByStandard,
  conformanceChecksByName,
  conformanceChecksStandardsEdition,
} from './collectors.ts'

export type ScoredConformanceCheck = {
  collector: ConformanceCheckName
  sight: ConformanceCheckResult
  percent: number | null
}

/**
 * How well the audit unit's records meet one audit standard. Each automatic check gives a percentage of conforming
 * records, and `percent` is their average, or null if there is nothing to judge yet. `asks` is true if the standard
 * needs manually added evidence and has none.
 */
export type StandardReadiness = {
  code: string
  percent: number | null
  seen: readonly ScoredConformanceCheck[]
  added: readonly StandardEvidenceTable[]
  asks: boolean
}

export type ReadinessByStandard = ReadonlyMap<string, StandardReadiness>

const conformingPercent = ({shows, against, missing}: ConformanceCheckResult): number | null => {
  const all = shows.length + against.length
  return all === 0 ? (missing ? 0 : null) : (shows.length * 100) / all
}

/** The mean of the known percentages; null when none is known. */
function meanOf(percents: readonly (number | null)[]): number | null {
  const known = percents.filter((percent) => percent !== null)
  return known.length === 0 ? null : sumCounts(known) / known.length
}

/**
 * Calculates the audit unit's readiness for each standard of `conformanceChecksStandardsEdition`. Each conformance check runs once,
 * even if several standards use it.
 */
export function calculateReadiness(
  grounds: ConformanceCheckInput,
  evidence: readonly StandardEvidenceTable[],
): ReadinessByStandard {
  const resultCache = new Map<ConformanceCheckName, ScoredConformanceCheck>()
  const runCollector = (collector: ConformanceCheckName): ScoredConformanceCheck => {
    const known = resultCache.get(collector)
    if (known) return known
    const sight = conformanceChecksByName[collector](grounds)
    const seen = {collector, sight, percent: conformingPercent(sight)}
    resultCache.set(collector, seen)
    return seen
  }
  const byStandard = Map.groupBy(
    evidence.filter((each) => isEvidenceValidOn(each, grounds.conduct.day)),
    ({standard}) => standard,
  )
  return new Map(
    requireStandardsEdition(conformanceChecksStandardsEdition).standards.map(({code}) => {
      const seen = (conformanceCheckNamesByStandard[code] ?? []).map(runCollector)
      const added = byStandard.get(code) ?? []
      const byPersons = meanOf(added.map(({conforms}) => (conforms === 1 ? 100 : 0)))
      const asks = seen.length === 0 && added.length === 0
      const percent = asks ? 0 : meanOf([...seen.map((each) => each.percent), byPersons])
      return [code, {code, percent, seen, added, asks}]
    }),
  )
}

/**
 * Maps a standard of any edition to the codes of the equivalent standards in `conformanceChecksStandardsEdition`, the edition for
 * which readiness is calculated.
 */
export const mapStandardToBaseEditionCodes = ({edition, code, crosswalk}: Standard): readonly string[] =>
  edition === conformanceChecksStandardsEdition ? [code] : crosswalk

export const standardReadinessPercent = (readiness: ReadinessByStandard, standard: Standard): number | null =>
  meanOf(mapStandardToBaseEditionCodes(standard).map((code) => readiness.get(code)?.percent ?? null))

/** Returns the mean readiness percentage of the given standards. */
export const meanReadinessPercent = (
  readiness: ReadinessByStandard,
  standards: StandardsEdition['standards'],
): number | null => meanOf(standards.map((standard) => standardReadinessPercent(readiness, standard)))
