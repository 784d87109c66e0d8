import {once} from '#lib'
import {cleanText} from './clean-text.ts'

const collator = once(() => new Intl.Collator('th'))

/** Compares two texts as a Thai dictionary orders them, for `sort`. */
export const compareThaiText = (a: string, b: string): number => collator().compare(cleanText(a), cleanText(b))

/** Sorts items by a text in Thai order. Each text is cleaned only once, which matters for thousands of items. */
export function sortInThaiOrder<Item>(items: readonly Item[], textOf: (item: Item) => string): Item[] {
  const {compare} = collator()
  return items
    .map((item) => ({item, text: cleanText(textOf(item))}))
    .sort((one, other) => compare(one.text, other.text))
    .map(({item}) => item)
}
