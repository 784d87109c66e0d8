// Whether two texts name the same person, with or without the title.

import {cleanText} from './clean-text.ts'
import {splitTitle} from './title.ts'

/** A name without its title, with single spaces. */
export function bareName(name: string): string {
  const [first = '', ...others] = cleanText(name).split(' ')
  return [splitTitle(first)?.rest ?? first, ...others].filter(Boolean).join(' ')
}

/** A single word is not enough to name a person. */
export const isCalled = (name: string, other: string): boolean => {
  const bare = bareName(name)
  return bare.includes(' ') && bare === bareName(other)
}

/** A name without what is not heard in it: spaces, punctuation, invisible characters and letter case. */
export const nameLetters = (name: string): string =>
  cleanText(name)
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]/gu, '')

const untitled = (name: string): string =>
  nameLetters(bareName(name.replace(/\s/g, ''))).replace(/^(นางสาว|นาง|นาย)/, '')

/** Titles, spaces and punctuation do not count. */
export const isSameName = (one: string, other: string): boolean => untitled(one) === untitled(other)

/** Whether a text names this person, with any rank before the name and any post after it. */
export function mentionsName(text: string, name: string): boolean {
  if (isSameName(text, name)) return true
  if (!bareName(name).includes(' ')) return false
  const words = text.split(/[\s\p{P}]+/u)
  const sought = untitled(name)
  return sought !== '' && words.some((_, at) => nameLetters(words.slice(0, at + 1).join('')).endsWith(sought))
}
