// The query parameters of the readiness pages: the date, the number of years of records, and the edition of the
// standards.

import type {Message} from '#lib'
import {type Day, isDay, readThaiDate} from '#thai'
import {withQuery} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {findStandardsEdition, findStandardsInForce, type StandardsEdition} from '../standard/standard.ts'

/**
 * The look-back periods on offer, in years. One year shows current practice; external assessors look back five years.
 */
export const readinessLookbackYearOptions = [1, 2, 5, 10] as const

export type ReadinessParams = {
  day: Day
  typed: string
  problem: Message | null
  years: number
  edition: StandardsEdition
  /** The edition of the internal audit standards that applies to the unit on `day`. */
  inUse: StandardsEdition
}

/**
 * Parses the readiness parameters from a query string. If the date is invalid or in the future, today is used and
 * `problem` is set.
 */
export function parseReadinessQuery(
  query: Record<string, string | undefined>,
  today: Day,
  choices: Parameters<typeof findStandardsInForce>[1],
): ReadinessParams {
  const typed = (query.on ?? '').trim().slice(0, 60)
  const {years = 1, edition} = readFilters(query, {
    years: choiceFilter(readinessLookbackYearOptions),
    edition: (text) => findStandardsEdition(text) ?? undefined,
  })
  const read = typed === '' || isDay(typed) ? null : readThaiDate(typed)
  const day = typed === '' ? today : read === null ? typed : read.ok ? read.day : today
  const wrong = read !== null && !read.ok ? read.problem : day > today ? {key: 'audit.problem.notYet'} : null
  const shown = wrong ? today : day
  const inUse = findStandardsInForce(shown, choices)
  return {day: shown, typed, problem: wrong, years, edition: edition ?? inUse, inUse}
}

/** Builds a URL with the current readiness parameters, overridden by `other`. Default values are omitted. */
export function readinessPath(
  path: string,
  params: ReadinessParams,
  today: Day,
  other: {years?: number; edition?: string} = {},
) {
  const years = other.years ?? params.years
  const edition = other.edition ?? params.edition.edition
  return withQuery(path, {
    on: params.day === today ? null : params.day,
    years: years === 1 ? null : years,
    edition: edition === params.inUse.edition ? null : edition,
  })
}

/**
 * The legal parameters used to calculate readiness. Their values come from the rules, unless the office has set its
 * own.
 */
export const readinessRuleParameters = {
  charterMonths: {rule: 'comptroller-general/charter-reviewed-yearly', name: 'months'},
  ethicsMonths: {rule: 'comptroller-general/code-of-ethics-acknowledged', name: 'months'},
  planRiskMonths: {rule: 'comptroller-general/annual-plan-from-risk-assessment', name: 'months'},
  trainingHours: {rule: 'internal-auditors/auditor-training-hours', name: 'hours'},
  independenceMonths: {rule: 'internal-auditors/independence-confirmed-yearly', name: 'months'},
  selfAssessmentMonths: {rule: 'internal-auditors/internal-assessment-yearly', name: 'months'},
  reportedMonths: {rule: 'internal-auditors/assessment-results-reported', name: 'months'},
  externalYears: {rule: 'comptroller-general/external-assessment-every-five-years', name: 'years'},
} as const

/** The rules whose due dates decide whether a report or follow-up was on time. */
export const auditDeadlineRuleIds = {
  report: 'comptroller-general/audit-report-within-two-months',
  followUp: 'comptroller-general/finding-followed-up',
  serious: 'comptroller-general/serious-finding-reported-at-once',
}

export type ReadinessRuleParameter = keyof typeof readinessRuleParameters
