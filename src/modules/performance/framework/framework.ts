// The frameworks of performance agreements as dated data, with their periods, scale and receiver. To add one, add it to
// the table.
import table from '#rules/parameters/agreement-frameworks.json' with {type: 'json'}
import {type Day, fiscalYearEnd, fiscalYearStart, type Lang} from '#thai'

/** The levels of agreements from the top down. Each carries what the level above it has promised. */
export const levels = ['province', 'agency', 'group', 'person'] as const
export type Level = (typeof levels)[number]

export const scales = ['1-5', '50-75-100'] as const
export type Scale = (typeof scales)[number]

/** The months after the start of a fiscal year at whose end progress can be reported. */
export const possiblePeriods = [3, 6, 9, 12] as const

/** `outside`: somebody who does not use this program. `head`: the head of the agency. */
type Receiver = {side: 'outside' | 'governor' | 'head'; post: string}

/** What a framework requires from a day on. Agreements may deviate from it where its `certainty` is `doubtful`. */
export type FrameworkVersion = {
  from: Day
  to: Day | null
  scale: Scale
  periods: number[]
  receiver: Receiver
  citation: {instrument: string | null; facts: string[]; certainty: string}
}

type Framework = {framework: string; name: Record<Lang, string>; levels: Level[]; versions: FrameworkVersion[]}

export const frameworks = table as readonly Framework[]

const known = (framework: string): Framework | undefined => frameworks.find((each) => each.framework === framework)

export const frameworkName = (framework: string, lang: Lang): string => known(framework)?.name[lang] ?? framework

/**
 * What a framework requires on a day of a fiscal year (by default the first). Days before its first version get that
 * version. @throws Error for a framework that is not in the table
 */
export function frameworkOf(framework: string, fiscalYear: number, on?: Day): FrameworkVersion {
  const versions = known(framework)?.versions ?? []
  const first = fiscalYearStart(fiscalYear)
  const last = fiscalYearEnd(fiscalYear)
  const day = on === undefined || on < first ? first : on > last ? last : on
  const found = versions.findLast(({from}) => from <= day) ?? versions[0]
  if (!found) throw new Error(`no such framework: ${framework}`)
  return found
}

type Agreed = {framework: string; fiscalYear: number; scale: Scale; periods: readonly number[]}

/** The version that came into force during the year, if the agreement still differs from it; otherwise null. */
export function changedSince({framework, fiscalYear, scale, periods}: Agreed, today: Day): FrameworkVersion | null {
  const now = frameworkOf(framework, fiscalYear, today)
  if (now === frameworkOf(framework, fiscalYear)) return null
  return now.scale === scale && now.periods.join() === periods.join() ? null : now
}
