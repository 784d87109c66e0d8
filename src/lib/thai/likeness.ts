// How alike two texts are. Thai has no spaces between words, so runs of letters are compared.

/** No more of a text is looked at. */
export const comparedLength = 400

const run = 4

const bare = (texts: readonly string[]) =>
  texts
    .map((text) => text.slice(0, comparedLength))
    .join('')
    .replace(/\s+/g, '')

/** Tells of other texts whether they have half of their runs in common with these. */
export function likeThese(...texts: string[]): (...others: string[]) => boolean {
  const own = bare(texts)
  const runs = new Set(Array.from({length: own.length - run + 1}, (_, at) => own.slice(at, at + run)))
  return (...others) => {
    const other = bare(others)
    let shared = 0
    for (let at = 0; at + run <= other.length; at += 1) if (runs.has(other.slice(at, at + run))) shared += 1
    return shared > 0 && 4 * shared >= own.length + other.length
  }
}
