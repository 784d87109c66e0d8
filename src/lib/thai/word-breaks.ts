// Thai is written without spaces between words, so a dictionary finds the breaks.
import {once} from '#lib'

export const thaiWordSegmenter = once(() => new Intl.Segmenter('th', {granularity: 'word'}))

export const splitWords = (text: string): string[] =>
  Array.from(thaiWordSegmenter().segment(text), ({segment}) => segment)
