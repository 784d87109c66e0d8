// Page labels that allow pages to be inserted into a meeting pack without renumbering the rest, as in a loose-leaf
// book. An inserted page gets a Thai letter or a slash suffix. Labels sort as 5, 5/1, 5ก, 5ก/1, 5ข … 5ฮ, 5กก, 6, so a
// new label fits between any two.

/** The Thai consonants that number inserted pages, without the obsolete ฃ and ฅ. */
const letters = 'กขคฆงจฉชซฌญฎฏฐฑฒณดตถทธนบปผฝพฟภมยรลวศษสหฬอฮ'

const toLetterSuffix = (count: number): string =>
  count === 0
    ? ''
    : toLetterSuffix(Math.floor((count - 1) / letters.length)) + letters.charAt((count - 1) % letters.length)

/** Parses a page label into numbers for comparison. For example, 5ข/1 becomes [5, 2, 1, 0]. */
const parsePageLabel = (label: string): number[] =>
  label.split('/').flatMap((part) => {
    const places = [...part.replace(/^\d+/, '')].map((letter) => letters.indexOf(letter) + 1)
    return [Number.parseInt(part, 10), places.reduce((sum, place) => sum * letters.length + place, 0)]
  })

const formatPageLabel = (levels: number[]): string =>
  levels
    .map((level, at) => (at % 2 === 0 ? `/${level}` : toLetterSuffix(level)))
    .join('')
    .slice(1)

export function comparePageLabels(a = '0', b = '0'): number {
  const byPage = Number.parseInt(a, 10) - Number.parseInt(b, 10)
  if (byPage) return byPage
  const left = parsePageLabel(a)
  const right = parsePageLabel(b)
  return left.map((level, at) => level - (right[at] ?? 0)).find(Boolean) ?? left.length - right.length
}

function labelBetween(before: string, after: string | undefined): string {
  const levels = parsePageLabel(before)
  for (let depth = 1; depth <= parsePageLabel(after ?? before).length + levels.length; depth += 1) {
    const above = Array.from({length: depth}, (_, at) => levels[at] ?? 0)
    const label = formatPageLabel([...above, (levels[depth] ?? 0) + 1])
    if (after === undefined || comparePageLabels(label, after) < 0) return label
  }
  throw new Error(`Page ${after} does not follow page ${before}`)
}

/**
 * Assigns page labels (such as 5 or 5ก) to the sections of a meeting pack, without changing labels assigned earlier.
 * `reserved` holds each section's earlier labels, and `pages` its current page count, in pack order. A longer section
 * gets extra labels, and a shorter one uses only its first ones. A new section goes after the one before it in `pages`.
 */
export function reservePageLabels(reserved: ReadonlyMap<string, string[]>, pages: ReadonlyMap<string, number>) {
  const book = [...reserved].map(([id, labels]) => ({id, labels: [...labels]}))
  book.sort((a, b) => comparePageLabels(a.labels[0], b.labels[0]))
  const isRemovedInsert = (section?: (typeof book)[number]) =>
    section && !pages.has(section.id) && /\D/.test(section.labels[0] ?? '')
  let at = -1
  for (const [id, count] of pages) {
    const section = book.find((each) => each.id === id) ?? {id, labels: [] as string[]}
    if (!reserved.has(id)) {
      // Pages added to an already numbered pack get labels with Thai letters, such as 5ก and 5ข (like 5a and 5b). Put
      // the new section after any such pages that were later removed, to keep its labels simple. If 5ก was removed, the
      // new page then becomes 5ข instead of 5/1.
      while (isRemovedInsert(book[at + 1])) at += 1
      book.splice(at + 1, 0, section)
    }
    at = book.indexOf(section)
    while (section.labels.length < count) {
      const last = section.labels.at(-1) ?? book[at - 1]?.labels.at(-1) ?? '0'
      section.labels.push(reserved.size === 0 ? String(Number(last) + 1) : labelBetween(last, book[at + 1]?.labels[0]))
    }
  }
  return new Map(book.map(({id, labels}) => [id, labels]))
}

/**
 * One version of a section in a meeting pack, valid from the pack's edition `edition` onwards. `labels` are its printed
 * page numbers, and are empty if the section was removed.
 */
export type SectionRevision = {sectionId: string; labels: string[]; fingerprint: string; edition: number}

/**
 * Returns the version of each section that appears in a given edition of a meeting's document pack. The default is the
 * latest edition. `history` must be sorted oldest first.
 */
export const getSectionRevisionsForEdition = (
  history: readonly SectionRevision[],
  edition = Number.POSITIVE_INFINITY,
) => new Map(history.filter((each) => each.edition <= edition).map((each) => [each.sectionId, each]))

export function collectReservedPageLabels(history: readonly SectionRevision[]): Map<string, string[]> {
  const longestLast = history.toSorted((a, b) => a.labels.length - b.labels.length)
  return new Map(longestLast.map(({sectionId, labels}) => [sectionId, labels]))
}
