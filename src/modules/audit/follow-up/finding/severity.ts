// The severity levels of findings, as named by the office, with the most severe first. A finding of the highest level
// must be reported to the governor at once.
import type {Reader, Translate} from '#core'
import type {ListColumn} from '#services/lists'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'

export const loadSeverityLevels = (db: Reader, day: Day): Promise<string[]> => readSetting(db, 'audit.severities', day)

/** Whether a severity is the highest level (the first in the list), which must be reported to the governor at once. */
export const isHighestSeverity = (severity: string, severities: readonly string[]): boolean =>
  severity === severities[0]

/**
 * Returns the badge tone for a severity. The two highest levels are highlighted, and a level that is no longer in the
 * list is neutral.
 */
function severityTone(severity: string, severities: readonly string[]): 'attention' | 'info' | 'neutral' {
  const rank = severities.indexOf(severity)
  if (rank < 0) return 'neutral'
  return rank < 2 ? 'attention' : rank === 2 ? 'info' : 'neutral'
}

export const severityBadge = ({severity}: {severity: string}, severities: readonly string[]) => ({
  tone: severityTone(severity, severities),
  label: severity,
})

export const severityColumn = <Row extends {severity: string}>(
  severities: readonly string[],
  t: Translate,
): ListColumn<Row> => ({
  name: 'severity',
  label: t('followUp.column.severity'),
  value: (row) => row.severity,
  order: severities,
  tone: (row) => severityTone(row.severity, severities),
  width: 'nowrap',
})
