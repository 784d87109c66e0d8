// Hides numbers below the smallest that may be shown, and with them enough others that no subtraction finds them.

/** Null: it is not shown. */
export type Figure = number | null

export const sum = (counts: readonly Figure[]) => counts.reduce<number>((all, count) => all + (count ?? 0), 0)

/**
 * The parts of a known total. Those that are hidden add up to `least` or more, unless all are. Zeros are hidden among
 * them, so that a blank does not tell that there is something.
 */
export function partsShown(counts: readonly Figure[], least: number): Figure[] {
  const places = [...counts.keys()]
  const hidden = new Set(places.filter((at) => (counts[at] ?? 0) < least))
  const hiddenSum = () => sum([...hidden].map((at) => counts[at] ?? 0))
  if (hiddenSum() === 0) return [...counts]
  const [cover] = places.filter((at) => !hidden.has(at)).sort((one, other) => (counts[one] ?? 0) - (counts[other] ?? 0))
  if (hiddenSum() < least && cover !== undefined) hidden.add(cover)
  return counts.map((count, at) => (hidden.has(at) ? null : count))
}
