// Kinds of committees with the requirements of their law, as dated data. A new kind needs an entry in the table, not
// code.
import table from '#rules/parameters/committee-kinds.json' with {type: 'json'}
import type {Day, Lang} from '#thai'

/**
 * The minimum (`least`) and maximum (`most`, null if unlimited) number of people that a committee must have in one
 * role, such as chair or expert. A secretary is listed as a role, but is not a member and is not counted towards the
 * quorum.
 */
type Seat = {capacity: string; least: number; most: number | null}

/**
 * The rules, such as seats and notice periods, that apply to a type of committee between `from` and `to`.
 * `citation.certainty` is 'office' if their source is the letter that established the committee.
 */
export type CommitteeRequirements = {
  from: Day
  to: Day | null
  seats: Seat[]
  expertFields: string[]
  termYears: number | null
  /** Whether the rules on renewing terms and filling vacancies apply to this type of committee. */
  termRules: boolean
  noticeDays: number
  recallDays: number
  decidesDisputes: boolean
  substitutes: boolean
  itemKinds: string[]
  citation: {instrument: string | null; facts: string[]; certainty: string}
}

type Kind = {kind: string; name: Record<Lang, string>; versions: CommitteeRequirements[]}

const kinds: readonly Kind[] = table

export const committeeKinds: readonly string[] = kinds.map(({kind}) => kind)

export const committeeKindName = (kind: string, lang: Lang): string =>
  kinds.find((each) => each.kind === kind)?.name[lang] ?? kind

/**
 * Returns the requirements for a type of committee on a date. A date before the first version gets that version.
 * @throws Error for an unknown type
 */
export function committeeRequirementsOn(kind: string, day: Day): CommitteeRequirements {
  const versions = kinds.find((each) => each.kind === kind)?.versions ?? []
  const found = versions.findLast(({from}) => from <= day) ?? versions[0]
  if (!found) throw new Error(`no such kind of committee: ${kind}`)
  return found
}
