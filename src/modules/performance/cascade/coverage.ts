// Calculates cascade coverage: for each provincial indicator, the indicators of agencies, groups and individuals that
// contribute to it.
import type {AgreementLevel} from '../framework/framework.ts'

export type CascadeIndicatorRef = {id: string; agreementId: string; parentId: string | null; weight: number}

export type CascadeNode<I extends CascadeIndicatorRef, A> = {indicator: I; agreement: A; carriers: CascadeNode<I, A>[]}

/** The lowest level to which an indicator is cascaded, or null if it is unassigned. */
export type LowestCascadeLevel = Exclude<AgreementLevel, 'province'> | null

export type IndicatorCoverage<I extends CascadeIndicatorRef, A> = {
  indicator: I
  carriers: CascadeNode<I, A>[]
  /** The number of agreements at each level to which the indicator is cascaded. */
  counts: Record<Exclude<AgreementLevel, 'province'>, number>
  reach: LowestCascadeLevel
}

const lowerLevels = ['agency', 'group', 'person'] as const

/**
 * Returns each indicator of an agreement with the tree of indicators cascaded from it. `all` holds every indicator of
 * the year. A cycle in the data is followed only once.
 */
export function calculateCascadeCoverage<I extends CascadeIndicatorRef, A extends {id: string; level: AgreementLevel}>(
  agreementId: string,
  all: readonly I[],
  agreements: readonly A[],
): IndicatorCoverage<I, A>[] {
  const agreementOf = new Map(agreements.map((agreement) => [agreement.id, agreement]))
  const carriersOf = Map.groupBy(all, ({parentId}) => parentId)
  const under = (id: string, above: readonly string[]): CascadeNode<I, A>[] =>
    (carriersOf.get(id) ?? []).flatMap((indicator) => {
      const agreement = agreementOf.get(indicator.agreementId)
      if (!agreement || above.includes(indicator.id)) return []
      return [{indicator, agreement, carriers: under(indicator.id, [...above, indicator.id])}]
    })
  return all
    .filter((indicator) => indicator.agreementId === agreementId)
    .map((indicator) => {
      const carriers = under(indicator.id, [indicator.id])
      const levels = collectAgreements(carriers)
      const counts = Object.fromEntries(
        lowerLevels.map((level) => [
          level,
          new Set(levels.filter((each) => each.level === level).map(({id}) => id)).size,
        ]),
      ) as IndicatorCoverage<I, A>['counts']
      return {indicator, carriers, counts, reach: lowerLevels.findLast((level) => counts[level] > 0) ?? null}
    })
}

const collectAgreements = <I extends CascadeIndicatorRef, A extends {id: string; level: AgreementLevel}>(
  carriers: readonly CascadeNode<I, A>[],
): {id: string; level: AgreementLevel}[] =>
  carriers.flatMap((each) => [each.agreement, ...collectAgreements(each.carriers)])

/** Returns the total weight of the indicators that are not cascaded to anyone, in hundredths of a percent. */
export const sumUnassignedWeight = (
  covered: readonly {indicator: CascadeIndicatorRef; reach: LowestCascadeLevel}[],
): number => covered.reduce((sum, {indicator, reach}) => sum + (reach === null ? indicator.weight : 0), 0)
