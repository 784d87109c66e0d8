// Suppresses small counts in statistics, together with enough other counts that they cannot be derived by subtraction.

/** A count, or null if it is suppressed. */
export type SuppressibleCount = number | null

export const sumCounts = (counts: readonly SuppressibleCount[]) =>
  counts.reduce<number>((all, count) => all + (count ?? 0), 0)

/**
 * Hides small counts for privacy by replacing those below `minCount` with null. Readers know the total and can work out
 * the sum of the hidden counts, so more counts are hidden until that sum reaches `minCount` or none is left. Zeros are
 * hidden along with the small counts, so that a blank does not reveal that the count is at least 1. `mustHide` names
 * further counts to hide, whatever their size.
 */
export function suppressSmallCounts(
  counts: readonly SuppressibleCount[],
  minCount: number,
  mustHide = (_at: number) => false,
): SuppressibleCount[] {
  const places = [...counts.keys()]
  const hidden = new Set(places.filter((at) => (counts[at] ?? 0) < minCount || mustHide(at)))
  const hiddenSum = () => sumCounts([...hidden].map((at) => counts[at] ?? 0))
  if (hiddenSum() === 0) return [...counts]
  const [cover] = places.filter((at) => !hidden.has(at)).sort((one, other) => (counts[one] ?? 0) - (counts[other] ?? 0))
  if ((hiddenSum() < minCount || hidden.size === 1) && cover !== undefined) hidden.add(cover)
  return counts.map((count, at) => (hidden.has(at) ? null : count))
}

/** Adds up the known counts. Returns null if none is known. */
export const sumKnownCounts = (counts: readonly (number | null)[]): number | null =>
  counts.every((count) => count === null) ? null : sumCounts(counts.map((count) => count ?? 0))
