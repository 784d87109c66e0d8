// Measures text similarity by shared character n-grams, because Thai has no spaces between words.

/** The number of leading characters of each text that are compared. */
export const maxSimilarityTextLength = 400

const ngramLength = 4

const joinWithoutSpaces = (texts: readonly string[]) =>
  texts
    .map((text) => text.slice(0, maxSimilarityTextLength))
    .join('')
    .replace(/\s+/g, '')

/**
 * Returns a function that tests whether other texts are similar to `texts`, meaning that they share about half of their
 * four-character sequences.
 */
export function createSimilarTextMatcher(...texts: string[]): (...others: string[]) => boolean {
  const own = joinWithoutSpaces(texts)
  const runs = new Set(Array.from({length: own.length - ngramLength + 1}, (_, at) => own.slice(at, at + ngramLength)))
  return (...others) => {
    const other = joinWithoutSpaces(others)
    let shared = 0
    for (let at = 0; at + ngramLength <= other.length; at += 1)
      if (runs.has(other.slice(at, at + ngramLength))) shared += 1
    return shared > 0 && 4 * shared >= own.length + other.length
  }
}
