// A score that the records suggest. It is the program's rule of thumb, not law, and counts only if an auditor takes it.
import {fiscalYearOf} from '#thai'
import type {FactorKey} from '../plan/planning-basis.ts'
import {moneyOf, type TrackRecord} from '../universe/track-record.ts'

export type Suggestion = Record<FactorKey, number | null>

/** Low, medium, high; null where the records do not speak. */
type Level = 0 | 1 | 2 | null

type Grounds = {
  fiscalYear: number
  scale: number
  track: TrackRecord
  /** In which third of the year's budgets its own lies. */
  size: Level
  /** The mean of each factor when it was last scored. */
  last: Record<FactorKey, number> | null
}

/** Finds the third for a budget by how many of the others are smaller. Fewer than three have no thirds. */
export function sizesAmong(budgets: readonly (number | null)[]): (budget: number | null) => Level {
  const known = budgets.filter((budget) => budget !== null).sort((a, b) => a - b)
  const below = (thirds: number) => known[Math.ceil((known.length * thirds) / 3) - 1] ?? 0
  return (budget) => {
    if (budget === null || known.length < 3) return null
    return budget > below(2) ? 2 : budget > below(1) ? 1 : 0
  }
}

function byAge({track: {lastAuditedOn}, fiscalYear}: Grounds): Level {
  const years = lastAuditedOn === null ? Number.POSITIVE_INFINITY : fiscalYear - fiscalYearOf(lastAuditedOn)
  return years >= 3 ? 2 : years === 2 ? 1 : 0
}

function byFindings({openFindings, others, othersAtAgency}: TrackRecord): Level {
  if (others.length > 0 || openFindings >= 3) return 2
  return othersAtAgency.length > 0 || openFindings > 0 ? 1 : null
}

const byMoney = ({others, othersAtAgency}: TrackRecord): Level =>
  moneyOf(others) > 0 ? 2 : moneyOf(othersAtAgency) > 0 ? 1 : null

/** Where the records do not speak, the last score is suggested again. Open findings only ever raise a score. */
export function suggestionOf(grounds: Grounds): Suggestion {
  const {scale, last, track, size} = grounds
  const onScale = (level: Level) => (level === null ? null : 1 + (level * (scale - 1)) / 2)
  const scoreOf = (key: FactorKey, level: Level = null, atLeast: Level = null) => {
    const score = onScale(level) ?? (last && Math.round(last[key]))
    const least = onScale(atLeast)
    return least === null ? score : Math.max(score ?? 0, least)
  }
  return {
    strategy: scoreOf('strategy'),
    operations: scoreOf('operations', byAge(grounds)),
    finance: scoreOf('finance', size, byMoney(track)),
    compliance: scoreOf('compliance', track.lastAuditedOn === null ? null : 0, byFindings(track)),
    knowledge: scoreOf('knowledge'),
  }
}
