// Matches the audits of this year's plan with those of last year's.
import {sameness} from '../universe/auditable.ts'

/**
 * What an audit is about: the item of the universe it was taken from, if any, and the item that one was copied from.
 */
export type Matched = {
  what: string
  agencyId: string
  thing: {id: string; copiedFrom: string | null; agencyId: string; kind: string; name: string} | null
}

type Same = (now: Matched, before: Matched) => boolean

const copied: Same = ({thing: now}, {thing: before}) => now !== null && now.copiedFrom === before?.id
const typedAnew: Same = ({thing: now}, {thing: before}) =>
  now !== null && before !== null && sameness(now) === sameness(before)

type Named = Pick<Matched, 'what' | 'agencyId'>

export const isSameAudit = (now: Named, before: Named): boolean => textOf(now) === textOf(before)

const textOf = ({agencyId, what}: Named): string => `${agencyId} ${what.replace(/\s/g, '')}`

/** The criteria, the most reliable first. If an item has several audits, the one with the same text matches. */
const signs: readonly Same[] = [
  (now, before) => copied(now, before) && isSameAudit(now, before),
  copied,
  (now, before) => typedAnew(now, before) && isSameAudit(now, before),
  typedAnew,
  isSameAudit,
]

/** The matching audit of last year for each of this year's. None is used twice. */
export function matchItems<N extends Matched, B extends Matched>(now: readonly N[], before: readonly B[]): Map<N, B> {
  const found = new Map<N, B>()
  const left = new Set(before)
  for (const same of signs)
    for (const item of now.filter((each) => !found.has(each))) {
      const last = [...left].find((each) => same(item, each))
      if (!last) continue
      found.set(item, last)
      left.delete(last)
    }
  return found
}
