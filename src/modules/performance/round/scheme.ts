// The appraisal rules for each staff category, as dated data. To support another category, add it to the table.
import table from '#rules/parameters/appraisal-schemes.json' with {type: 'json'}
import {type Day, fiscalYearStart, type Lang} from '#thai'

export type RatingBand = {grade: string; from: number}

export const publishedGrades = ['ดีเด่น', 'ดีมาก'] as const

/**
 * The appraisal rules for a staff category over a range of dates. Weights and scores are in hundredths of a percent. A
 * `certainty` of 'office' means that the numbers are the office's own and not from a legal text.
 */
export type AppraisalScheme = {
  from: Day
  to: Day | null
  /** The rounds of a year, with start and end dates as `MM-DD`. */
  rounds: {number: number; startsOn: string; endsOn: string}[]
  about: Record<Lang, string>
  people: Record<Lang, string>
  /** The default description of the appraisal method. An office may replace it with its own text. */
  method: string
  resultsAtLeast: number
  resultsWeight: number
  probationResultsWeight: number
  /** The lowest passing band must not begin below this score. */
  lowestPass: number
  bands: RatingBand[]
  citation: {instrument: string | null; facts: string[]; certainty: string}
}

const kinds: readonly {staffKind: string; versions: AppraisalScheme[]}[] = table

export const appraisedStaffKinds: readonly string[] = kinds.map(({staffKind}) => staffKind)

/**
 * Returns the version of the appraisal scheme that applies to a staff category on a date. For a date before the first
 * version, the first version is returned.
 * @throws Error if the staff category has no scheme
 */
export function getAppraisalScheme(staffKind: string, day: Day): AppraisalScheme {
  const versions = kinds.find((kind) => kind.staffKind === staffKind)?.versions ?? []
  const found = versions.findLast(({from}) => from <= day) ?? versions[0]
  if (!found) throw new Error(`no appraisal of ${staffKind}`)
  return found
}

export type AppraisalPeriod = {number: number; startsOn: Day; endsOn: Day}

/** The rounds of a fiscal year, from October to September. */
export function listAppraisalPeriods(staffKind: string, fiscalYear: number): AppraisalPeriod[] {
  const start = fiscalYearStart(fiscalYear)
  const year = Number(start.slice(0, 4))
  const inYear = (day: string): Day => `${day >= '10-01' ? year : year + 1}-${day}`
  return getAppraisalScheme(staffKind, start).rounds.map(({number, startsOn, endsOn}) => ({
    number,
    startsOn: inYear(startsOn),
    endsOn: inYear(endsOn),
  }))
}
