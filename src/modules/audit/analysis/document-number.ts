// Reads the numbers of documents: which of them mean the same, and which part of them runs.
import {arabicDigits} from '#thai'

const isDigits = (word: string): boolean => word.charCodeAt(0) <= 57

/** Its letters and its digits, without case, punctuation and leading zeros. None for a text without a digit. */
export function wordsOf(text: string): string[] {
  const words = arabicDigits(text)
    .toUpperCase()
    .match(/[1-9]\d*|0(?!\d)|[\p{L}\p{M}]+/gu)
  return words?.some(isDigits) ? words : []
}

/** 24 bits of FNV-1a. Equal hashes are only candidates: the texts decide. */
export function hashOf(words: readonly string[]): number {
  let hash = 0x811c9dc5
  for (const word of words)
    for (let place = 0; place <= word.length; place++)
      hash = Math.imul(hash ^ (word.charCodeAt(place) || 32), 0x01000193)
  return (hash ^ (hash >>> 24)) & 0xffffff
}

/** A book with more has no series: its numbers are random codes. */
const mostSeries = 20_000
/** Digits before these belong to the series, because no double holds more. */
const mostDigits = 15

const patternOf = (words: readonly string[]): string => {
  let pattern = ''
  for (const word of words) pattern += isDigits(word) ? '#' : word
  return pattern
}

/**
 * The place of the running number among the words of numbers of one pattern: the one that takes the most values, so
 * that `12/2569` and `2569/12` both run in 12. Among equals it is the last that is no Buddhist year.
 */
function runningPlace(numbers: readonly (readonly string[])[]): number {
  const scores = (numbers[0] ?? []).map((word, place) =>
    isDigits(word) ? new Set(numbers.map((words) => words[place])).size - (/^25\d\d$/.test(word) ? 0.5 : 0) : 0,
  )
  return scores.lastIndexOf(Math.max(...scores))
}

/** Parts numbers into series and running number, some thousand at a time. A pattern is judged where it first occurs. */
export function seriesReader() {
  const places = new Map<string, number>()
  const known = new Map<string, number>()
  return (numbers: readonly string[][], found: (index: number, series: number, serial: number) => void): void => {
    const patterns = numbers.map(patternOf)
    const fresh = numbers.filter((words, index) => words.length > 0 && !places.has(patterns[index] ?? ''))
    for (const [pattern, its] of Map.groupBy(fresh, patternOf))
      if (places.size < mostSeries) places.set(pattern, runningPlace(its))
    for (const [index, words] of numbers.entries()) {
      const place = places.get(patterns[index] ?? '')
      if (place === undefined) continue
      const digits = words[place] ?? ''
      const name = words.with(place, `${digits.slice(0, -mostDigits)}#`).join(' ')
      if (!known.has(name) && known.size < mostSeries) known.set(name, known.size)
      const series = known.get(name)
      if (series !== undefined) found(index, series, Number(digits.slice(-mostDigits)))
    }
  }
}
