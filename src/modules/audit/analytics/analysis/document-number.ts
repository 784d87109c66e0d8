// Parses a ledger's document numbers, to find equivalent numbers and to identify their serial part.
import {arabicDigits} from '#thai'

const isDigits = (token: string): boolean => token.charCodeAt(0) <= 57

/**
 * Splits a document number into groups of letters and digits, ignoring case, punctuation and leading zeros. Returns no
 * tokens if the text has no digit.
 */
export function tokeniseDocumentNumber(text: string): string[] {
  const tokens = arabicDigits(text)
    .toUpperCase()
    .match(/[1-9]\d*|0(?!\d)|[\p{L}\p{M}]+/gu)
  return tokens?.some(isDigits) ? tokens : []
}

/**
 * Hashes tokens to 24 bits with FNV-1a. Hashes can collide, so equal hashes must be confirmed by comparing the texts.
 */
export function hashNumberTokens(tokens: readonly string[]): number {
  let hash = 0x811c9dc5
  for (const token of tokens)
    for (let place = 0; place <= token.length; place++)
      hash = Math.imul(hash ^ (token.charCodeAt(place) || 32), 0x01000193)
  return (hash ^ (hash >>> 24)) & 0xffffff
}

/**
 * The maximum number of separate numbering sequences in a ledger's document numbers. If there are more, the numbers are
 * taken to be random codes rather than serial numbers.
 */
const maxSeries = 20_000
/**
 * The maximum digits of a serial number, which is what a double holds exactly. Any further leading digits count as part
 * of the series.
 */
const maxSerialDigits = 15

const patternOf = (tokens: readonly string[]): string => {
  let pattern = ''
  for (const token of tokens) pattern += isDigits(token) ? '#' : token
  return pattern
}

/**
 * Returns the index of the serial token among document numbers of one pattern. It is the token with the most distinct
 * values, so 12 in both `12/2569` and `2569/12`. Ties go to the last token that is not a Buddhist year.
 */
function findSerialIndex(numbers: readonly (readonly string[])[]): number {
  const scores = (numbers[0] ?? []).map((token, place) =>
    isDigits(token) ? new Set(numbers.map((tokens) => tokens[place])).size - (/^25\d\d$/.test(token) ? 0.5 : 0) : 0,
  )
  return scores.lastIndexOf(Math.max(...scores))
}

type Tokens = readonly string[]

const isTrueForMajority = <T>(all: readonly T[], is: (each: T) => boolean): boolean =>
  all.filter(is).length * 2 > all.length

/**
 * A document number can end in a line number, like the 1 in `60084053 - 1`. Line numbering starts at 0, 1 or 10.
 * Suffixes that start above this limit are something else, such as a year.
 */
const highestFirstLine = 10
const usualLines = 10
/**
 * A number with at least this many digits comes from an accounting system, not from a paper book whose numbering
 * restarts at 1.
 */
const systemDigits = 6
const yearOrDay = /^(25\d\d|2[05]\d\d(0[1-9]|1[0-2])([0-3]\d)?)$/

/**
 * Detects document numbers that end in a line number, such as `60084053 - 1`. If `numbers` have that form, returns the
 * index of the token that holds the real serial number (60084053). Otherwise returns null. `bare` holds the ledger's
 * similar numbers that have no line number.
 */
function findSerialIndexBeforeLine(numbers: readonly Tokens[], bare: readonly Tokens[]): number | null {
  const heads = numbers.map((tokens) => tokens.slice(0, -1))
  if (!heads[0]?.some(isDigits)) return null
  const names = heads.map(String)
  const lines = numbers.map((tokens) => Number(tokens.at(-1)))
  const documents = [...Map.groupBy(lines, (_, index) => names[index]).values()]
  if (!isTrueForMajority(documents, (own) => Math.min(...own) <= highestFirstLine)) return null
  const place = findSerialIndex([...heads, ...bare])
  const bareNames = new Set(bare.map(String))
  const followsBare = (head: Tokens) => bareNames.has(String(head.with(place, String(Number(head[place]) - 1))))
  if (bare.length > numbers.length && isTrueForMajority(heads, followsBare)) return place
  const runsBefore = findSerialIndex(numbers) === place
  if (!runsBefore && heads.every((head) => yearOrDay.test(head[place]!))) return null
  if (isTrueForMajority(heads, (head) => head[place]!.length >= systemDigits)) {
    const areShort = lines.includes(0) || isTrueForMajority(documents, ({length}) => length <= usualLines)
    return runsBefore || (documents.length > 1 && areShort) ? place : null
  }
  // Decide whether the suffix of a document number is a line item or the number of a paper receipt book. If rows that
  // differ only in the suffix are mostly adjacent, they are line items of one document. Receipt 7 of book 1 and receipt
  // 7 of book 2 would be far apart.
  const together = names.filter((name, index) => name === names[index - 1]).length
  return runsBefore && together * 2 >= numbers.length - documents.length ? place : null
}

/**
 * Creates a parser that splits each document number into its series and its running serial number. Numbers are passed
 * in batches and grouped by their pattern of letters and digits. The first batch that contains a pattern decides which
 * part of it is the serial number.
 */
export function createDocumentNumberParser(knowsLines = true) {
  const readings = new Map<string, {place: number; hasLine: boolean}>()
  const known = new Map<string, number>()
  return (numbers: readonly string[][], found: (index: number, series: number, serial: number) => void): void => {
    const patterns = numbers.map(patternOf)
    const alike = Map.groupBy(numbers, (_, index) => patterns[index] ?? '')
    for (const [pattern, its] of alike) {
      if (pattern === '' || readings.has(pattern) || readings.size >= maxSeries) continue
      const place = knowsLines ? findSerialIndexBeforeLine(its, alike.get(pattern.slice(0, -1)) ?? []) : null
      readings.set(pattern, {place: place ?? findSerialIndex(its), hasLine: place !== null})
    }
    for (const [index, tokens] of numbers.entries()) {
      const reading = readings.get(patterns[index] ?? '')
      if (!reading) continue
      const digits = tokens[reading.place] ?? ''
      const parts = tokens.with(reading.place, `${digits.slice(0, -maxSerialDigits)}#`)
      if (reading.hasLine) parts.pop()
      const name = parts.join(' ')
      if (!known.has(name) && known.size < maxSeries) known.set(name, known.size)
      const series = known.get(name)
      if (series !== undefined) found(index, series, Number(digits.slice(-maxSerialDigits)))
    }
  }
}
