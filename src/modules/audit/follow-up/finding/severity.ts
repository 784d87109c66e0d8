// The severity of findings, in the office's own words, the gravest first. The gravest must be reported to the governor
// at once.
import type {Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'

export const severitiesOn = (db: Reader, day: Day): Promise<string[]> => readSetting(db, 'audit.severities', day)

/** The severity that must be reported at once: the first in the list. */
export const isSerious = (severity: string, severities: readonly string[]): boolean => severity === severities[0]

/** The two gravest are marked. A word that is no longer in the list comes last. */
function toneOf(severity: string, severities: readonly string[]): 'attention' | 'info' | 'neutral' {
  const rank = severities.indexOf(severity)
  if (rank < 0) return 'neutral'
  return rank < 2 ? 'attention' : rank === 2 ? 'info' : 'neutral'
}

export const severityBadge = ({severity}: {severity: string}, severities: readonly string[]) => ({
  tone: toneOf(severity, severities),
  label: severity,
})
