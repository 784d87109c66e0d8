// Kinds of committees with the requirements of their law, as dated data. A new kind needs an entry in the table, not
// code.
import table from '#rules/parameters/committee-kinds.json' with {type: 'json'}
import type {Day, Lang} from '#thai'

/**
 * `most` is null if there is no limit. A secretary has a seat but counts neither as a member nor towards the quorum.
 */
type Seat = {capacity: string; least: number; most: number | null}

/**
 * The requirements of a kind from a day on. `certainty` is `office` if they come from the letter that set the committee
 * up.
 */
export type KindVersion = {
  from: Day
  to: Day | null
  seats: Seat[]
  expertFields: string[]
  termYears: number | null
  /** The rules on renewing a term and filling a vacancy apply to it. */
  termRules: boolean
  noticeDays: number
  recallDays: number
  decidesDisputes: boolean
  substitutes: boolean
  itemKinds: string[]
  citation: {instrument: string | null; facts: string[]; certainty: string}
}

type Kind = {kind: string; name: Record<Lang, string>; versions: KindVersion[]}

const kinds: readonly Kind[] = table

export const committeeKinds: readonly string[] = kinds.map(({kind}) => kind)

export const kindName = (kind: string, lang: Lang): string =>
  kinds.find((each) => each.kind === kind)?.name[lang] ?? kind

/**
 * The requirements in force on a day; before the first version, those of the first. @throws Error for an unknown kind
 */
export function kindOn(kind: string, day: Day): KindVersion {
  const versions = kinds.find((each) => each.kind === kind)?.versions ?? []
  const found = versions.findLast(({from}) => from <= day) ?? versions[0]
  if (!found) throw new Error(`no such kind of committee: ${kind}`)
  return found
}
