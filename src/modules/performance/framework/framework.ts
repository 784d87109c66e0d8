// A framework is a scheme for performance agreements. It sets their reporting periods, scoring scale and receiving
// party, in dated versions. To add a framework, add an entry to the data that this file imports as `table`.
import table from '#rules/parameters/agreement-frameworks.json' with {type: 'json'}
import {type Day, fiscalYearEnd, fiscalYearStart, type Lang} from '#thai'

/** The levels of agreements, from highest to lowest. Indicators cascade from each level to those below it. */
export const agreementLevels = ['province', 'agency', 'group', 'person'] as const
export type AgreementLevel = (typeof agreementLevels)[number]

export const scoringScales = ['1-5', '50-75-100'] as const
export type AgreementScale = (typeof scoringScales)[number]

/** The months after the start of a fiscal year at whose end progress can be reported. */
export const reportingPeriodMonths = [3, 6, 9, 12] as const

/**
 * The party to whom a performance agreement's targets are promised. `side` is the governor, the head of the agency
 * (`head`), or someone who does not use Mukda (`outside`).
 */
type Receiver = {side: 'outside' | 'governor' | 'head'; post: string}

/**
 * The terms that a framework sets for performance agreements between `from` and `to`: the scoring scale, the reporting
 * periods and the receiving party. An agreement may use other terms if the legal source is uncertain
 * (`citation.certainty` is `doubtful`).
 */
export type FrameworkVersion = {
  from: Day
  to: Day | null
  scale: AgreementScale
  periods: number[]
  receiver: Receiver
  citation: {instrument: string | null; facts: string[]; certainty: string}
}

type Framework = {framework: string; name: Record<Lang, string>; levels: AgreementLevel[]; versions: FrameworkVersion[]}

export const agreementFrameworks = table as readonly Framework[]

const findFramework = (framework: string): Framework | undefined =>
  agreementFrameworks.find((each) => each.framework === framework)

export const frameworkName = (framework: string, lang: Lang): string =>
  findFramework(framework)?.name[lang] ?? framework

/**
 * Returns the version of a framework in force on a date within a fiscal year, by default its first day. A date before
 * the first version gets that version.
 * @throws Error if the framework is unknown.
 */
export function getFrameworkVersion(framework: string, fiscalYear: number, on?: Day): FrameworkVersion {
  const versions = findFramework(framework)?.versions ?? []
  const first = fiscalYearStart(fiscalYear)
  const last = fiscalYearEnd(fiscalYear)
  const day = on === undefined || on < first ? first : on > last ? last : on
  const found = versions.findLast(({from}) => from <= day) ?? versions[0]
  if (!found) throw new Error(`no such framework: ${framework}`)
  return found
}

type AgreedTerms = {framework: string; fiscalYear: number; scale: AgreementScale; periods: readonly number[]}

/**
 * A performance framework's rules can change during a fiscal year. This returns the new version if the agreement does
 * not yet use its scoring scale and reporting periods. Otherwise it returns null.
 */
export function findUnadoptedFrameworkVersion(
  {framework, fiscalYear, scale, periods}: AgreedTerms,
  today: Day,
): FrameworkVersion | null {
  const now = getFrameworkVersion(framework, fiscalYear, today)
  if (now === getFrameworkVersion(framework, fiscalYear)) return null
  return now.scale === scale && now.periods.join() === periods.join() ? null : now
}
