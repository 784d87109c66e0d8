// The search form, paging, and excerpts of the hits.
import {z} from 'zod'
import {arabicDigits, buildNormalisedSearchText, cleanText, type Day, endOfTime, isDay, maxSearchWords} from '#thai'
import {buildFieldError, optionalChoice, optionalText, optionalThaiDate, withCrossFieldValidation} from '#web/fields'
import {parseSearchQuery, type QueryVariant} from './query.ts'
import {type SearchHit, type SearchRequest, searchKinds} from './source.ts'

export const searchPath = '/search'
export const maxSearchQueryLength = 200

/**
 * Returns whether the longest search word has at least two characters. A single letter would match nearly everything.
 */
export const isQueryLongEnough = (words: readonly string[]): boolean => (words[0]?.length ?? 0) > 1

/** Selects up to three words for the trigram lookup: the longest word, and others with at least three characters. */
export const selectLookupWords = (words: readonly string[]): string[] =>
  words.filter((word, at) => at === 0 || word.length > 2).slice(0, 3)

export const searchForm = withCrossFieldValidation(
  z.object({
    q: optionalText(maxSearchQueryLength),
    kind: optionalChoice(searchKinds),
    from: optionalThaiDate(),
    to: optionalThaiDate(),
    after: z
      .string()
      .regex(/^[ -~]{1,300}$/)
      .nullable()
      .catch(null),
  }),
  ({q, from, to}) => [
    ...(q && parseSearchQuery(q).readings[0].words.length > maxSearchWords
      ? [buildFieldError('q', 'search.problem.manyWords', {most: maxSearchWords})]
      : []),
    ...(from && to && to < from ? [buildFieldError('to', 'search.problem.beforeFrom')] : []),
  ],
)
export type SearchQuery = z.output<typeof searchForm>

/**
 * Parses the pagination cursor into a date and an ID. Search results are sorted newest first, so the requested page
 * holds only records before that date and ID.
 */
export function parseSearchCursor({after, to}: Pick<SearchRequest, 'after' | 'to'>): {day: Day; id: string} {
  const day = after?.slice(0, 10) ?? ''
  const last = to ?? endOfTime
  return after && isDay(day) && day <= last ? {day, id: after.slice(10)} : {day: last, id: '~'}
}

const excerptContextLength = 40
const escaped = (letter: string) => letter.replace(/[$()*+.?[\\\]^{|}]/, '\\$&')

/** Returns an excerpt around the first search word that the hit's title and subtitle do not contain. */
export function buildHitExcerpt(
  {title, under, texts = []}: SearchHit,
  readings: readonly QueryVariant[],
): string | null {
  const shown = buildNormalisedSearchText(title, under ?? '')
  const all = shown + buildNormalisedSearchText(...texts.map((text) => text ?? ''))
  const matching = readings.find(({words}) => words.every((each) => all.includes(each))) ?? readings[0]
  const word = matching?.words.find((each) => !shown.includes(each))
  if (!word) return null
  const sought = new RegExp([...word].map(escaped).join(' ?'), 'iu')
  for (const text of texts.map((each) => cleanText(each ?? ''))) {
    const found = sought.exec(arabicDigits(text))
    if (!found) continue
    const from = Math.max(0, found.index - excerptContextLength)
    const to = found.index + found[0].length + excerptContextLength
    return `${from > 0 ? '…' : ''}${text.slice(from, to).replace(/^\p{M}+/u, '')}${to < text.length ? '…' : ''}`
  }
  return null
}
