// Whether the chair's post is lower than that of an accused.
import {levelsOf} from '#modules/personnel'
import type {Member} from '../docket/details.ts'

type Ranked = Pick<Member, 'positionType' | 'positionLevel'>

const rankOf = ({positionType, positionLevel}: Ranked): number =>
  (levelsOf as Record<string, readonly string[]>)[positionType ?? '']?.indexOf(positionLevel ?? '') ?? -1

/** Null: the Act orders levels only within one type of post (s.46), so a person has to compare these. */
export function isBelow(chair: Ranked, accused: Ranked): boolean | null {
  const own = rankOf(chair)
  const other = rankOf(accused)
  return chair.positionType === accused.positionType && own >= 0 && other >= 0 ? own < other : null
}
