// Audit coverage: when each office of the province was last audited, and how often.
import {addDays, addYears, type Day, yearOf} from '#thai'

export const coveragePath = '/audit/coverage'

/** The years after which an office counts as not audited for long. This is no rule of law. */
export const coverageYears = 3

export const coverageGroups = ['never', 'long', 'recent'] as const

/** An audit is known from an engagement, from a date entered in the audit universe, or from imported findings. */
export const auditSources = ['planned', 'ordered', 'universe', 'findings'] as const

export type OfficeAudit = {
  officeId: string
  day: Day
  source: (typeof auditSources)[number]
  engagementId: string | null
}

export function countWholeYears(from: Day, to: Day): number {
  const years = yearOf(to) - yearOf(from)
  return addYears(from, years) > to ? years - 1 : years
}

/** Findings that are dated up to this many days after an audit are taken to be the findings of that audit. */
const maxDaysToFindings = 180

/**
 * Lists each audit of one office once, the latest first. An area of the universe is copied from year to year with its
 * date, which can also be the date of an engagement, and one audit has many findings.
 */
export function listDistinctAudits(records: readonly OfficeAudit[]): OfficeAudit[] {
  const byDay = records.toSorted((one, other) => one.day.localeCompare(other.day))
  const audits = byDay.filter(({engagementId}) => engagementId !== null)
  const earlier = [
    {source: 'universe', daysAfter: 0},
    {source: 'findings', daysAfter: maxDaysToFindings},
  ]
  for (const {source, daysAfter} of earlier)
    for (const record of byDay.filter((each) => each.source === source))
      if (!audits.some(({day}) => day <= record.day && record.day <= addDays(day, daysAfter))) audits.push(record)
  return audits.sort((one, other) => other.day.localeCompare(one.day))
}
