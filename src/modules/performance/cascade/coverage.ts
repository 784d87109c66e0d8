// Calculates cascade coverage: for each provincial indicator, the indicators of agencies, groups and individuals that
// contribute to it.
import type {Level} from '../framework/framework.ts'

export type Carried = {id: string; agreementId: string; parentId: string | null; weight: number}

export type Carrier<I extends Carried, A> = {indicator: I; agreement: A; carriers: Carrier<I, A>[]}

/** The lowest level to which an indicator is cascaded, or null if it is unassigned. */
export type Reach = Exclude<Level, 'province'> | null

export type Covered<I extends Carried, A> = {
  indicator: I
  carriers: Carrier<I, A>[]
  /** The number of agreements at each level to which the indicator is cascaded. */
  counts: Record<Exclude<Level, 'province'>, number>
  reach: Reach
}

const below = ['agency', 'group', 'person'] as const

/**
 * Returns each indicator of an agreement with the tree of indicators cascaded from it. `all` holds every indicator of
 * the year. A cycle in the data is followed only once.
 */
export function coverageOf<I extends Carried, A extends {id: string; level: Level}>(
  agreementId: string,
  all: readonly I[],
  agreements: readonly A[],
): Covered<I, A>[] {
  const agreementOf = new Map(agreements.map((agreement) => [agreement.id, agreement]))
  const carriersOf = Map.groupBy(all, ({parentId}) => parentId)
  const under = (id: string, above: readonly string[]): Carrier<I, A>[] =>
    (carriersOf.get(id) ?? []).flatMap((indicator) => {
      const agreement = agreementOf.get(indicator.agreementId)
      if (!agreement || above.includes(indicator.id)) return []
      return [{indicator, agreement, carriers: under(indicator.id, [...above, indicator.id])}]
    })
  return all
    .filter((indicator) => indicator.agreementId === agreementId)
    .map((indicator) => {
      const carriers = under(indicator.id, [indicator.id])
      const levels = levelsIn(carriers)
      const counts = Object.fromEntries(
        below.map((level) => [level, new Set(levels.filter((each) => each.level === level).map(({id}) => id)).size]),
      ) as Covered<I, A>['counts']
      return {indicator, carriers, counts, reach: below.findLast((level) => counts[level] > 0) ?? null}
    })
}

const levelsIn = <I extends Carried, A extends {id: string; level: Level}>(
  carriers: readonly Carrier<I, A>[],
): {id: string; level: Level}[] => carriers.flatMap((each) => [each.agreement, ...levelsIn(each.carriers)])

/** Returns the total weight of the indicators that are not cascaded to anyone, in hundredths of a percent. */
export const uncarriedWeight = (covered: readonly {indicator: Carried; reach: Reach}[]): number =>
  covered.reduce((sum, {indicator, reach}) => sum + (reach === null ? indicator.weight : 0), 0)
