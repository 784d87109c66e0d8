// Matches the audits of this year's plan with those of last year's.
import {sameness} from '../universe/auditable.ts'

/**
 * The fields by which plan items are matched. `thing` is the item's auditable area, if any, and `copiedFrom` is the
 * previous year's area from which it was copied.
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

/**
 * The matching criteria, most reliable first. If an area has several audits, the audit with the same title is
 * preferred.
 */
const signs: readonly Same[] = [
  (now, before) => copied(now, before) && isSameAudit(now, before),
  copied,
  (now, before) => typedAnew(now, before) && isSameAudit(now, before),
  typedAnew,
  isSameAudit,
]

/** Maps each of this year's audits to its match in last year's plan. An audit of last year is matched at most once. */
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
