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
