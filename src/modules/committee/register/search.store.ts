// An index of the text of resolutions, by day. A search first finds the days that may have a match, the latest first,
// and then reads only their resolutions.
import {createBucketIndex, type Reader, type Writer} from '#core'
import {type Day, fromEpochDayNumber, listSpellingVariants, toEpochDayNumber} from '#thai'

const buckets = createBucketIndex('resolutionTrigram')

/** Lower-cases a text for the index, because searches are case-sensitive in one of the two supported databases. */
const normalizeForIndex = (text: string) => text.toLowerCase()

/** Adds a resolution's texts to the search index, under the resolution's date. */
export async function indexResolutionTexts(db: Writer, resolvedOn: Day, texts: readonly string[]): Promise<void> {
  for (const text of texts) await buckets.note(db, toEpochDayNumber(resolvedOn), normalizeForIndex(text))
  await buckets.write({db})
}

/**
 * Uses the search index to find the dates on which a resolution containing `text` may have been passed. The dates are
 * returned latest first, going back from `from` if it is given.
 */
export async function findCandidateResolutionDates(db: Reader, text: string, from: Day | null): Promise<Day[]> {
  const found = new Set<number>()
  for (const each of listSpellingVariants(text))
    for (const day of await buckets.find(db, normalizeForIndex(each))) found.add(day)
  const last = from === null ? Number.POSITIVE_INFINITY : toEpochDayNumber(from)
  return [...found]
    .filter((day) => day <= last)
    .sort((a, b) => b - a)
    .map(fromEpochDayNumber)
}
