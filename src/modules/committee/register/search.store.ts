// An index of the text of resolutions, by day. A search first finds the days that may have a match, the latest first,
// and then reads only their resolutions.
import {bucketsIn, type Reader, type Writer} from '#core'
import {type Day, dayNumber, numberedDay, writingsOf} from '#thai'

const buckets = bucketsIn('resolutionTrigram')

/** Lower-cases a text for the index, because searches are case-sensitive in one of the two supported databases. */
const searched = (text: string) => text.toLowerCase()

/** Adds a resolution's texts to the search index, under the resolution's date. */
export async function shelveResolution(db: Writer, resolvedOn: Day, texts: readonly string[]): Promise<void> {
  for (const text of texts) await buckets.note(db, dayNumber(resolvedOn), searched(text))
  await buckets.write({db})
}

/** Days up to `from` whose resolutions may contain this text, the latest first. */
export async function daysWith(db: Reader, text: string, from: Day | null): Promise<Day[]> {
  const found = new Set<number>()
  for (const each of writingsOf(text)) for (const day of await buckets.find(db, searched(each))) found.add(day)
  const last = from === null ? Number.POSITIVE_INFINITY : dayNumber(from)
  return [...found]
    .filter((day) => day <= last)
    .sort((a, b) => b - a)
    .map(numberedDay)
}
