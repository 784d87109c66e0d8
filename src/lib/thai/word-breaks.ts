// Thai is written without spaces between words, so a dictionary finds the breaks.
import {once} from '#lib'

export const thaiWordSegmenter = once(() => new Intl.Segmenter('th', {granularity: 'word'}))

export const splitWords = (text: string): string[] =>
  Array.from(thaiWordSegmenter().segment(text), ({segment}) => segment)

const letterSegmenter = once(() => new Intl.Segmenter('th', {granularity: 'grapheme'}))

const splitLetters = (text: string) => Array.from(letterSegmenter().segment(text), ({segment}) => segment)

/** Wraps text to `maxWidth`. Lines break between words, and inside a word only if it is wider than a line. */
export function wrapText(text: string, maxWidth: number, measure: (text: string) => number): string[] {
  const lines: string[] = []
  for (const paragraph of text.replaceAll('\t', '    ').split('\n')) {
    const pieces = splitWords(paragraph).flatMap((word) => (measure(word) > maxWidth ? splitLetters(word) : word))
    let line = ''
    let used = 0
    for (const piece of pieces) {
      const needs = measure(piece)
      if (used + needs > maxWidth && line !== '' && !/^[\s.,)ๆฯ]$/.test(piece)) {
        lines.push(line.trimEnd())
        line = ''
        used = 0
      }
      line += piece
      used += needs
    }
    lines.push(line.trimEnd())
  }
  return lines
}
