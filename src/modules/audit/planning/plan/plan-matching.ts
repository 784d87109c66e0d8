// Matches the audits of this year's plan with those of last year's.
import {auditableIdentityKey} from '../universe/auditable.ts'

/**
 * The fields by which plan items are matched. `thing` is the item's auditable area, if any, and `copiedFrom` is the
 * previous year's area from which it was copied.
 */
export type MatchablePlanItem = {
  what: string
  agencyId: string
  thing: {id: string; copiedFrom: string | null; agencyId: string; kind: string; name: string} | null
}

type Matcher = (now: MatchablePlanItem, before: MatchablePlanItem) => boolean

const isCopiedArea: Matcher = ({thing: now}, {thing: before}) => now !== null && now.copiedFrom === before?.id
const isReenteredArea: Matcher = ({thing: now}, {thing: before}) =>
  now !== null && before !== null && auditableIdentityKey(now) === auditableIdentityKey(before)

type Named = Pick<MatchablePlanItem, 'what' | 'agencyId'>

export const isSameAudit = (now: Named, before: Named): boolean => auditKey(now) === auditKey(before)

const auditKey = ({agencyId, what}: Named): string => `${agencyId} ${what.replace(/\s/g, '')}`

/**
 * The matching criteria, most reliable first. If an area has several audits, the audit with the same title is
 * preferred.
 */
const matchers: readonly Matcher[] = [
  (now, before) => isCopiedArea(now, before) && isSameAudit(now, before),
  isCopiedArea,
  (now, before) => isReenteredArea(now, before) && isSameAudit(now, before),
  isReenteredArea,
  isSameAudit,
]

/** Maps each of this year's audits to its match in last year's plan. An audit of last year is matched at most once. */
export function matchPlanItems<N extends MatchablePlanItem, B extends MatchablePlanItem>(
  now: readonly N[],
  before: readonly B[],
): Map<N, B> {
  const found = new Map<N, B>()
  const left = new Set(before)
  for (const same of matchers)
    for (const item of now.filter((each) => !found.has(each))) {
      const last = [...left].find((each) => same(item, each))
      if (!last) continue
      found.set(item, last)
      left.delete(last)
    }
  return found
}
