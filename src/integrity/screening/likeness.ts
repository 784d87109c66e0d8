// How alike two complaints are. Thai has no spaces between words, so runs of letters are compared.
import {searchText} from '../../platform/thai/search-key.ts'

/** No more of a text is looked at. */
export const comparedLength = 1000

export function runsOf(...texts: string[]): Set<string> {
  const text = searchText(...texts.map((each) => each.slice(0, comparedLength)))
  return new Set(Array.from({length: Math.max(0, text.length - 3)}, (_, at) => text.slice(at, at + 4)))
}

/** Half of their runs are common to both. */
export const areAlike = (one: Set<string>, other: Set<string>): boolean =>
  one.size > 0 && 4 * one.intersection(other).size >= one.size + other.size
