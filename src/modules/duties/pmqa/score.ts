// Calculates PMQA scores, in which a gated level counts only if the lower levels are complete. Scores stay exact
// fractions until output, so that nothing is rounded twice.

/**
 * A scoring level from the year's checklist. `worth` is the total for all its check points. A `gated` level counts only
 * if all lower levels are complete. `from` is the overall score at which its band begins, and `indicator` is the
 * indicator score at that point.
 */
export type Level = {name: string; worth: number; gated: boolean; from: number; indicator: number}

/** How many check points of one level are met. */
export type Count = {done: number; all: number}

export type Exact = {over: bigint; under: bigint}

export const exact = (over: number, under = 1): Exact => ({over: BigInt(over), under: BigInt(under)})

const sum = (scores: readonly Exact[]): Exact =>
  scores.reduce((a, b) => ({over: a.over * b.under + b.over * a.under, under: a.under * b.under}), exact(0))

function mean(scores: readonly Exact[]): Exact {
  const {over, under} = sum(scores)
  return {over, under: under * BigInt(scores.length || 1)}
}

/** Rounds an exact score to hundredths, with halves rounded up. */
export const hundredths = ({over, under}: Exact): number => Number((over * 200n + under) / (under * 2n))

export const formatScore = (score: number): string => (score / 100).toFixed(2)

export const isShut = (levels: readonly Level[], counts: readonly Count[], at: number): boolean =>
  levels[at]?.gated === true && counts.slice(0, at).some(({done, all}) => done < all)

export const itemScore = (levels: readonly Level[], counts: readonly Count[]): Exact =>
  sum(
    counts.map(({done, all}, at) =>
      isShut(levels, counts, at) || done === 0 ? exact(0) : exact((levels[at]?.worth ?? 0) * done, all),
    ),
  )

export const highestScore = (levels: readonly Level[]): number => levels.reduce((all, {worth}) => all + worth * 100, 0)

/**
 * Calculates the totals in hundredths. A category's score is the mean of its items, and the overall score is the mean
 * of the categories.
 */
export function totalsOf(scored: readonly {category: number; score: Exact}[]) {
  const means = [...Map.groupBy(scored, ({category}) => category)].map(
    ([category, items]) => [category, mean(items.map(({score}) => score))] as const,
  )
  return {
    categories: new Map(means.map(([category, score]) => [category, hundredths(score)])),
    overall: hundredths(mean(means.map(([, score]) => score))),
  }
}

/** Finds the band of a rounded overall score, given in hundredths. Returns null below the lowest band. */
export const bandOf = (levels: readonly Level[], overall: number): Level | null =>
  levels.findLast(({from}) => overall >= from * 100) ?? null

/**
 * Converts an overall score to an indicator score in hundredths, interpolating linearly between bands. Returns null
 * below the lowest band, for which no value is defined.
 */
export function asIndicator(levels: readonly Level[], overall: number): number | null {
  const low = bandOf(levels, overall)
  if (!low) return null
  const high = levels[levels.indexOf(low) + 1]
  if (!high) return low.indicator * 100
  const above = exact((overall - low.from * 100) * (high.indicator - low.indicator), (high.from - low.from) * 100)
  return low.indicator * 100 + hundredths(above)
}
