// Suggests risk scores from the records. The suggestions are Mukda's rule of thumb, not law, and count only if an
// auditor accepts them.
import {fiscalYearOf} from '#thai'
import type {RiskFactorKey} from '../plan/planning-basis.ts'
import {type AuditableAreaAuditHistory, sumExternalFindingAmounts} from '../universe/track-record.ts'

export type SuggestedRiskScores = Record<RiskFactorKey, number | null>

/** A risk level: 0 is low, 1 medium and 2 high. Null if the records give no indication. */
type Level = 0 | 1 | 2 | null

type SuggestionInput = {
  fiscalYear: number
  scale: number
  track: AuditableAreaAuditHistory
  /** Whether the area's budget is in the bottom, middle or top third of the year's budgets. */
  size: Level
  /** The mean score of each factor when the area was last scored. */
  last: Record<RiskFactorKey, number> | null
}

/**
 * Returns a function that ranks a budget in the bottom, middle or top third of `budgets`. It returns null if fewer than
 * three budgets are known.
 */
export function buildBudgetRanker(budgets: readonly (number | null)[]): (budget: number | null) => Level {
  const known = budgets.filter((budget) => budget !== null).sort((a, b) => a - b)
  const below = (thirds: number) => known[Math.ceil((known.length * thirds) / 3) - 1] ?? 0
  return (budget) => {
    if (budget === null || known.length < 3) return null
    return budget > below(2) ? 2 : budget > below(1) ? 1 : 0
  }
}

function levelFromLastAudit({track: {lastAuditedOn}, fiscalYear}: SuggestionInput): Level {
  const years = lastAuditedOn === null ? Number.POSITIVE_INFINITY : fiscalYear - fiscalYearOf(lastAuditedOn)
  return years >= 3 ? 2 : years === 2 ? 1 : 0
}

function levelFromFindings({openFindings, others, othersAtAgency}: AuditableAreaAuditHistory): Level {
  if (others.length > 0 || openFindings >= 3) return 2
  return othersAtAgency.length > 0 || openFindings > 0 ? 1 : null
}

const levelFromFindingAmounts = ({others, othersAtAgency}: AuditableAreaAuditHistory): Level =>
  sumExternalFindingAmounts(others) > 0 ? 2 : sumExternalFindingAmounts(othersAtAgency) > 0 ? 1 : null

/**
 * Suggests a score for each risk factor of an auditable area, based on its records. If the records say nothing about a
 * factor, its previous score is suggested. Open audit findings set a minimum score, so they never lower a suggestion.
 */
export function suggestRiskScores(grounds: SuggestionInput): SuggestedRiskScores {
  const {scale, last, track, size} = grounds
  const onScale = (level: Level) => (level === null ? null : 1 + (level * (scale - 1)) / 2)
  const scoreOf = (key: RiskFactorKey, level: Level = null, atLeast: Level = null) => {
    const score = onScale(level) ?? (last && Math.round(last[key]))
    const minScore = onScale(atLeast)
    return minScore === null ? score : Math.max(score ?? 0, minScore)
  }
  return {
    strategy: scoreOf('strategy'),
    operations: scoreOf('operations', levelFromLastAudit(grounds)),
    finance: scoreOf('finance', size, levelFromFindingAmounts(track)),
    compliance: scoreOf('compliance', track.lastAuditedOn === null ? null : 0, levelFromFindings(track)),
    knowledge: scoreOf('knowledge'),
  }
}
