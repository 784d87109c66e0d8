import type {Day} from '#thai'

type Level = {positionType: string | null; positionLevel: string | null}
export type LevelPosting = Level & {validFrom: Day | null; positionSince: Day | null}

export const isSameLevel = (one: Level, other: Level): boolean =>
  one.positionType === other.positionType && one.positionLevel === other.positionLevel

/**
 * Returns the earliest date from which the postings, latest first, show an official continuously at `level`. Null if
 * they give no date.
 */
export function findLevelSince(postings: readonly LevelPosting[], level: Level): Day | null {
  const other = postings.findIndex((posting) => !isSameLevel(posting, level))
  const days = postings
    .slice(0, other < 0 ? undefined : other)
    .flatMap((each) => each.validFrom ?? each.positionSince ?? [])
  return days.at(-1) ?? null
}
